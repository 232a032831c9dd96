package dev.lockstep.notebook;

import dev.lockstep.experiment.Figure;
import java.awt.Image;
import java.awt.geom.AffineTransform;
import java.awt.image.AffineTransformOp;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.imageio.ImageIO;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.JShellException;
import jdk.jshell.Snippet.Kind;
import jdk.jshell.Snippet.Status;
import jdk.jshell.Snippet.SubKind;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import org.jspecify.annotations.Nullable;

/**
 * Runs cells as a Java kernel does: snippet by snippet, in one JShell. The snippets run in this JVM, on the class path of
 * the tests.
 */
final class NotebookShell implements AutoCloseable {

    private static final Pattern FIGURE = Pattern.compile("\\.image\\(\\);?\\s*$");

    private final Engine engine = new Engine();
    private final JShell shell =
            JShell.builder().executionEngine(engine, Map.of()).build();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<Output> outputs = new ArrayList<>();

    NotebookShell() {
        shell.addToClasspath(System.getProperty("java.class.path"));
        // The Jupyter kernel predefines display. Here it calls back through an array that both sides can reach.
        evaluate("java.util.function.BiConsumer[] $display;");
        evaluate("void display(String type, Object content) { $display[0].accept(type, content); }");
        connectDisplay();
    }

    private void connectDisplay() {
        BiConsumer<String, Object> display = (type, content) -> add(Output.displayed(type, content.toString()));
        evaluate("$display = new java.util.function.BiConsumer[1];");
        ((Object[]) engine.result)[0] = display;
    }

    /**
     * Runs a cell.
     *
     * @return what it printed to standard output or displayed, and then its value if it ends with an expression
     * @throws AssertionError if a snippet is rejected or throws
     */
    List<Output> run(String cell) {
        outputs.clear();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            String rest = cell;
            while (hasCode(rest)) {
                CompletionInfo next = shell.sourceCodeAnalysis().analyzeCompletion(rest);
                // what is not complete has no source of its own, and is rejected as it stands
                String snippet = next.completeness().isComplete() ? next.source() : rest;
                rest = next.completeness().isComplete() ? next.remaining() : "";
                if (hasCode(rest)) {
                    evaluate(snippet);
                } else {
                    show(snippet);
                }
            }
            flush();
            return List.copyOf(outputs);
        } finally {
            System.setOut(out);
        }
    }

    private static boolean hasCode(String source) {
        return source.lines().map(String::strip).anyMatch(line -> !line.isEmpty() && !line.startsWith("//"));
    }

    /** Shows the value of a snippet. An image does not say what it shows, so the chart is evaluated instead. */
    private void show(String snippet) {
        Matcher image = FIGURE.matcher(snippet);
        if (image.find()) {
            add(draw((Figure) Objects.requireNonNull(evaluate(image.replaceFirst(";")))));
            return;
        }
        Object value = evaluate(snippet);
        if (value instanceof Image) {
            throw new AssertionError("an image must come from figure.image():\n" + snippet);
        } else if (value != null) {
            add(Output.displayed("text/plain", value.toString()));
        }
    }

    private static Output draw(Figure figure) {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(halved(figure.image()), "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Output.chart(ChartDescription.of(figure), png.toByteArray());
    }

    /** A figure has the resolution of print, at which a few would exceed the size limit of a notebook. */
    private static BufferedImage halved(BufferedImage image) {
        AffineTransform half = AffineTransform.getScaleInstance(0.5, 0.5);
        return new AffineTransformOp(half, AffineTransformOp.TYPE_BILINEAR)
                .filter(
                        image,
                        new BufferedImage(image.getWidth() / 2, image.getHeight() / 2, BufferedImage.TYPE_INT_RGB));
    }

    private void add(Output output) {
        flush();
        outputs.add(output);
    }

    private void flush() {
        if (printed.size() > 0) {
            outputs.add(Output.printed(printed.toString(StandardCharsets.UTF_8)));
            printed.reset();
        }
    }

    /** Returns the value of an expression, or null for a declaration, assignment or statement. */
    private @Nullable Object evaluate(String snippet) {
        List<SnippetEvent> events = shell.eval(snippet);
        for (SnippetEvent event : events) {
            if (event.exception() != null) {
                throw new AssertionError("throws " + text(event.exception()) + ":\n" + snippet, event.exception());
            }
            if (event.status() != Status.VALID && event.status() != Status.OVERWRITTEN) {
                throw new AssertionError(event.status() + ": " + problems(event) + ":\n" + snippet);
            }
        }
        SubKind kind = events.get(0).snippet().subKind();
        if (kind.kind() == Kind.IMPORT) {
            // An import with a wildcard resets the variables.
            connectDisplay();
        }
        return switch (kind) {
            case VAR_VALUE_SUBKIND, TEMP_VAR_EXPRESSION_SUBKIND, OTHER_EXPRESSION_SUBKIND -> engine.result;
            default -> null;
        };
    }

    private static String text(JShellException exception) {
        return exception instanceof EvalException thrown
                ? thrown.getExceptionClassName() + ": " + thrown.getMessage()
                : exception.toString();
    }

    private String problems(SnippetEvent event) {
        return shell.diagnostics(event.snippet())
                .map(problem -> problem.getMessage(Locale.ROOT))
                .collect(Collectors.joining("; "));
    }

    @Override
    public void close() {
        shell.close();
    }

    /** Runs snippets in the calling thread, and keeps the last result as an object; JShell reports only a string. */
    private static final class Engine extends DirectExecutionControl implements ExecutionControlProvider {

        private @Nullable Object result;

        @Override
        protected String invoke(Method snippet) throws ReflectiveOperationException {
            result = snippet.invoke(null);
            return "";
        }

        @Override
        public String name() {
            return "notebook";
        }

        @Override
        public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
            return this;
        }
    }
}
