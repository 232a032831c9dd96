package dev.lockstep.experiment;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Judge;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why the runs behind a table or figure did not pass.
 *
 * @param causes what the judge weighs for a study that shows it. Empty if nothing was checked
 */
record NotPassed(String why, List<Cause> causes) {

    /** Returns empty if the runs were checked and have no problems. */
    static Optional<NotPassed> of(List<String> problems, boolean hasFailed, boolean areChecked) {
        if (problems.isEmpty()) {
            return areChecked
                    ? Optional.empty()
                    : Optional.of(new NotPassed("nothing is known to have passed: a run had no check", List.of()));
        }
        String why = String.join("\n", problems);
        Cause cause = hasFailed ? new Cause.RequirementMissed(why) : new Cause.NotEstablished(why);
        return Optional.of(new NotPassed(why, List.of(cause)));
    }

    NotPassed named(String name) {
        return new NotPassed(name + ": " + why, causes);
    }

    NotPassed and(NotPassed other) {
        return new NotPassed(
                why + "\n" + other.why,
                Stream.concat(causes.stream(), other.causes.stream()).toList());
    }

    void addTo(Outcome study, String heading) {
        Tone tone = Judge.weigh(causes, false).conclusion() == Conclusion.FAILED ? Tone.BAD : Tone.WARNING;
        study.summary()
                .verdict(new Banner(
                        tone,
                        heading + ": NOT PASSED: " + why.lines().findFirst().orElse("")));
        causes.forEach(study::because);
    }
}
