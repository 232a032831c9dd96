package dev.lockstep.experiment;

import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.report.StudyPage;
import dev.lockstep.report.Summary;
import java.io.PrintStream;
import java.util.Collection;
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
    void printHeading(PrintStream out) {
        out.println("study   " + title);
    }

    @Override
    Summary summary() {
        Summary summary = new Summary();
        for (Part part : parts) {
            part.verdicts().stream()
                    .filter(verdict -> verdict.tone() != Tone.GOOD)
                    .forEach(verdict ->
                            summary.verdict(new Verdict(verdict.tone(), part.heading() + ": " + verdict.text())));
        }
        if (summary.verdicts().isEmpty()) {
            summary.verdict(
                    parts.isEmpty() ? new Verdict(Tone.WARNING, EMPTY) : new Verdict(Tone.GOOD, "all results passed"));
        }
        conclusions().forEach(fact -> summary.results(List.of("", fact.label() + ": " + fact.text())));
        return summary;
    }

    @Override
    void printDetails(PrintStream out) {
        for (Part part : parts) {
            out.println("== " + part.heading() + " ==");
            part.result().printSummary(out);
            out.println();
        }
        out.println(summary().verdicts().get(0).text());
    }

    @Override
    Page page(String command) {
        StudyPage page = new StudyPage();
        for (Part part : parts) {
            StudyResult<?> result = part.result();
            page.add(part.heading(), part.conclusion(), part.verdicts(), result.page(), result.mainSections());
        }
        return page.page(title, summary().verdicts(), new Facts(conclusions()), command);
    }

    @Override
    Collection<Integer> runtimeRevisions() {
        return parts.stream()
                .flatMap(part -> part.result().runtimeRevisions().stream())
                .toList();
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

    private List<Fact> conclusions() {
        return parts.stream()
                .filter(part -> !part.conclusion().isEmpty())
                .map(part -> new Fact(part.heading(), part.conclusion()))
                .toList();
    }

    private record Part(String heading, String conclusion, StudyResult<?> result) {

        /** A result can fail its assertion for a reason that its summary states only among the findings. */
        List<Verdict> verdicts() {
            List<Verdict> verdicts = result.verdicts();
            boolean looksGood = verdicts.stream().allMatch(verdict -> verdict.tone() == Tone.GOOD);
            return looksGood && result.whyNotPassed().isPresent()
                    ? List.of(new Verdict(Tone.BAD, "THE RESULT DID NOT PASS"))
                    : verdicts;
        }
    }
}
