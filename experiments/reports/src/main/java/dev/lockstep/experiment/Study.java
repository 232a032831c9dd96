package dev.lockstep.experiment;

import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.report.Outcome;
import dev.lockstep.report.StudyReport;
import java.util.List;
import java.util.Optional;

/**
 * Several results in one report, with the author's headings and conclusions. It leads with the worst verdict, and passes only if
 * every result does.
 *
 * <pre>{@code
 * Study.titled("Three or five nodes?")
 *         .section("Capacity", "Five nodes sustain less load.", experiment.capacity())
 *         .section("Latency", "At low load, the size hardly matters.", experiment.run())
 *         .print()
 *         .report("size.html")
 *         .assertPassed();
 * }</pre>
 *
 * <p>Instances are immutable: {@link #section} returns a copy.
 */
public final class Study extends StudyResult<Study> {

    private static final String EMPTY = "the study has no sections: use the copy that section returns";

    private final String title;
    private final List<Part> parts;

    private Study(String title, List<Part> parts) {
        this.title = title;
        this.parts = parts;
    }

    /** Returns a study without sections. */
    public static Study titled(String title) {
        if (title.isBlank()) {
            throw new IllegalArgumentException("title=" + title + " must not be blank");
        }
        return new Study(title, List.of());
    }

    /**
     * Adds the main table and charts of a result.
     *
     * @param conclusion plain text, which may be empty. It is marked as unsupported if the result did not pass
     * @throws IllegalArgumentException if the heading is blank or already used, or the result is itself a study
     */
    public Study section(String heading, String conclusion, StudyResult<?> result) {
        if (heading.isBlank() || parts.stream().anyMatch(part -> part.heading().equals(heading))) {
            throw new IllegalArgumentException(
                    "heading=" + heading + " must be a non-blank heading that no other section has");
        }
        if (result instanceof Study study) {
            throw new IllegalArgumentException(
                    "result=" + study.title + " must not be a study: add its results instead");
        }
        String mark =
                conclusion.isBlank() || result.whyNotPassed().isEmpty() ? "" : "UNSUPPORTED, the result did not pass: ";
        return new Study(title, Grid.append(parts, new Part(heading, mark + conclusion.strip(), result)));
    }

    @Override
    Outcome outcome() {
        StudyReport report = new StudyReport(title);
        parts.forEach(part -> report.add(
                part.heading(),
                part.conclusion(),
                part.result().outcome(),
                part.result().mainSections()));
        Outcome outcome = report.outcome();
        if (parts.isEmpty()) {
            outcome.undecided(EMPTY);
        } else if (outcome.summary().verdicts().isEmpty()) {
            outcome.summary()
                    .verdict(
                            whyNotPassed().isEmpty()
                                    ? new Verdict(Tone.GOOD, "all results passed")
                                    : new Verdict(Tone.WARNING, "not all results passed"));
        }
        return outcome;
    }

    @Override
    Optional<String> whyNotPassed() {
        if (parts.isEmpty()) {
            return Optional.of(EMPTY);
        }
        return parts.stream()
                .flatMap(part -> part.result().whyNotPassed().map(why -> part.heading() + ": " + why).stream())
                .reduce((first, next) -> first + "\n\n" + next);
    }

    private record Part(String heading, String conclusion, StudyResult<?> result) {}
}
