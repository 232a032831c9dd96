package dev.lockstep.experiment;

import dev.lockstep.results.Outcome;
import dev.lockstep.study.StudyReport;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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
    private static final String REFUTED = "THE RESULT CONTRADICTS THE CLAIM";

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
        String mark =
                conclusion.isBlank() || result.whyNotPassed().isEmpty() ? "" : "UNSUPPORTED, the result did not pass: ";
        return with(heading, mark + conclusion.strip(), result, false);
    }

    /**
     * Like {@link #section}, with a conclusion that appears only if the result passed and the condition is true. Otherwise, the study
     * fails.
     *
     * @param holds tests the claim against the result. It is called at once, unless the result did not pass
     */
    public Study claim(String heading, String claim, StudyResult<?> result, BooleanSupplier holds) {
        if (result.whyNotPassed().isPresent()) {
            return with(heading, "No claim, because the result did not pass.", result, false);
        }
        return holds.getAsBoolean() ? with(heading, claim.strip(), result, false) : with(heading, "", result, true);
    }

    private Study with(String heading, String conclusion, StudyResult<?> result, boolean isRefuted) {
        if (heading.isBlank() || parts.stream().anyMatch(part -> part.heading().equals(heading))) {
            throw new IllegalArgumentException(
                    "heading=" + heading + " must be a non-blank heading that no other section has");
        }
        if (result instanceof Study study) {
            throw new IllegalArgumentException(
                    "result=" + study.title + " must not be a study: add its results instead");
        }
        return new Study(title, Grid.append(parts, new Part(heading, conclusion, result, isRefuted)));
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
        parts.stream().filter(Part::isRefuted).forEach(part -> outcome.failed(part.heading() + ": " + REFUTED));
        if (parts.isEmpty()) {
            outcome.undecided(EMPTY);
        } else if (outcome.summary().verdicts().isEmpty()) {
            if (whyNotPassed().isEmpty()) {
                outcome.passed("all results passed");
            } else {
                outcome.reservation("not all results passed");
            }
        }
        return outcome;
    }

    @Override
    Optional<String> whyNotPassed() {
        if (parts.isEmpty()) {
            return Optional.of(EMPTY);
        }
        return parts.stream()
                .flatMap(part -> part.whyNotPassed().map(why -> part.heading() + ": " + why).stream())
                .reduce((first, next) -> first + "\n\n" + next);
    }

    private record Part(String heading, String conclusion, StudyResult<?> result, boolean isRefuted) {

        Optional<String> whyNotPassed() {
            return isRefuted ? Optional.of(REFUTED) : result.whyNotPassed();
        }
    }
}
