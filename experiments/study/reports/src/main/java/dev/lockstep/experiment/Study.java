package dev.lockstep.experiment;

import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.results.Outcome;
import dev.lockstep.study.StudyReport;
import dev.lockstep.views.page.PageFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Several results in one report, with the author's headings and conclusions. It leads with the worst verdict, and passes only if
 * every result does, and the runs behind every table and figure. A Markdown report such as {@code size.md} has its figures as SVG files in
 * {@code size-figures}.
 *
 * <pre>{@code
 * Study.titled("Three or five nodes?")
 *         .section("Capacity", "Five nodes sustain less load.", experiment.capacity())
 *         .section("Latency", "At low load, the size hardly matters.", experiment.run())
 *         .section("Recommendation", "Three nodes suffice.", table.means())
 *         .figure(table.plot("nodes"))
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
        return with(new Part(heading, conclusion, requireNoStudy(result), List.of(), Claim.NONE));
    }

    /** Like {@link #section(String, String, StudyResult)}, with all rows of a table of your own. {@link #figure} adds charts. */
    public Study section(String heading, String conclusion, DataTable table) {
        return with(new Part(heading, conclusion, null, List.of(Exhibit.of(table)), Claim.NONE));
    }

    /** Like {@link #section(String, String, StudyResult)}, with a figure of your own, which takes the page's size. */
    public Study section(String heading, String conclusion, Figure figure) {
        return with(new Part(heading, conclusion, null, List.of(Exhibit.of(figure)), Claim.NONE));
    }

    /**
     * Adds a figure to the last section.
     *
     * @throws IllegalStateException if there is no section yet
     */
    public Study figure(Figure figure) {
        if (parts.isEmpty()) {
            throw new IllegalStateException("figure must follow a section: call section(heading, conclusion, figure)");
        }
        Part last = parts.getLast();
        Part longer = new Part(
                last.heading, last.text, last.result, Grid.append(last.exhibits, Exhibit.of(figure)), last.claim);
        return new Study(title, Grid.append(parts.subList(0, parts.size() - 1), longer));
    }

    /**
     * Like {@link #section}, with a conclusion that appears only if the result passed and the condition is true. Otherwise, the study
     * fails.
     *
     * @param holds tests the claim against the result. It is called at once, unless the result did not pass
     */
    public Study claim(String heading, String claim, StudyResult<?> result, BooleanSupplier holds) {
        return with(
                new Part(heading, claim, requireNoStudy(result), List.of(), Claim.of(result.whyNotPassed(), holds)));
    }

    /** Like {@link #claim(String, String, StudyResult, BooleanSupplier)}, with a table of your own. */
    public Study claim(String heading, String claim, DataTable table, BooleanSupplier holds) {
        return with(new Part(
                heading,
                claim,
                null,
                List.of(Exhibit.of(table)),
                Claim.of(table.whyNotPassed().map(NotPassed::why), holds)));
    }

    private static StudyResult<?> requireNoStudy(StudyResult<?> result) {
        if (result instanceof Study study) {
            throw new IllegalArgumentException(
                    "result=" + study.title + " must not be a study: add its results instead");
        }
        return result;
    }

    private Study with(Part added) {
        if (added.heading.isBlank() || parts.stream().anyMatch(part -> part.heading.equals(added.heading))) {
            throw new IllegalArgumentException(
                    "heading=" + added.heading + " must be a non-blank heading that no other section has");
        }
        return new Study(title, Grid.append(parts, added));
    }

    @Override
    void write(Page page, Path file) {
        PageFile.writeWithFigures(page, file);
    }

    @Override
    Outcome outcome() {
        StudyReport report = new StudyReport(title);
        parts.forEach(part -> part.addTo(report));
        Outcome outcome = report.outcome();
        for (Part part : parts) {
            if (part.claim == Claim.REFUTED) {
                outcome.failed(part.heading + ": " + REFUTED);
            }
            part.whyExhibitsNotPassed().ifPresent(why -> why.addTo(outcome, part.heading));
        }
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

    private enum Claim {
        NONE,
        UNTESTED,
        HOLDS,
        REFUTED;

        static Claim of(Optional<String> whyNotPassed, BooleanSupplier holds) {
            return whyNotPassed.isPresent() ? UNTESTED : holds.getAsBoolean() ? HOLDS : REFUTED;
        }
    }

    /** A table or figure of the user's, as text and for a page. */
    private record Exhibit(
            Supplier<String> text, Supplier<List<? extends Block>> blocks, Optional<NotPassed> whyNotPassed) {
        static Exhibit of(DataTable table) {
            return new Exhibit(table::toString, table::blocks, table.whyNotPassed());
        }

        static Exhibit of(Figure figure) {
            return new Exhibit(() -> "figure in the report: " + figure.name(), figure::blocks, figure.whyNotPassed());
        }
    }

    private record Part(
            String heading, String text, @Nullable StudyResult<?> result, List<Exhibit> exhibits, Claim claim) {
        void addTo(StudyReport report) {
            if (result == null) {
                report.add(heading, conclusion());
            } else {
                report.add(heading, conclusion(), result.outcome(), result.mainSections());
            }
            exhibits.forEach(exhibit -> report.addExhibit(exhibit.text.get(), exhibit.blocks));
        }

        private String conclusion() {
            if (claim == Claim.REFUTED) {
                return "";
            } else if (whyNotPassed().isEmpty()) {
                return text.strip();
            } else if (claim == Claim.NONE) {
                return text.isBlank() ? "" : "UNSUPPORTED, the result did not pass: " + text.strip();
            }
            return "No claim, because the result did not pass.";
        }

        Optional<NotPassed> whyExhibitsNotPassed() {
            return exhibits.stream()
                    .flatMap(exhibit -> exhibit.whyNotPassed.stream())
                    .distinct()
                    .reduce(NotPassed::and);
        }

        Optional<String> whyNotPassed() {
            return claim == Claim.REFUTED
                    ? Optional.of(REFUTED)
                    : Optional.ofNullable(result)
                            .flatMap(StudyResult::whyNotPassed)
                            .or(() -> whyExhibitsNotPassed().map(NotPassed::why));
        }
    }
}
