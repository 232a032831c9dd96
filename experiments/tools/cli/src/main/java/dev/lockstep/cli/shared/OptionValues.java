package dev.lockstep.cli.shared;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberText;
import dev.lockstep.data.ShareText;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses and validates option values. Output paths are checked up front, so that no result is computed and then lost. */
@Internal
public final class OptionValues {

    private OptionValues() {}

    /** Accepts numbers in the syntax of scenario files, such as {@code 1_000}. */
    public static CommandLine registerConverters(CommandLine commandLine) {
        ITypeConverter<Integer> ints = text -> Math.toIntExact(integer(text, Integer.MIN_VALUE, Integer.MAX_VALUE));
        ITypeConverter<Long> longs = text -> integer(text, Long.MIN_VALUE, Long.MAX_VALUE);
        ITypeConverter<Double> doubles =
                text -> number(text, "must be a number").doubleValue();
        return commandLine
                .registerConverter(int.class, ints)
                .registerConverter(Integer.class, ints)
                .registerConverter(long.class, longs)
                .registerConverter(Long.class, longs)
                .registerConverter(double.class, doubles)
                .registerConverter(Double.class, doubles);
    }

    static long integer(String text, long min, long max) {
        String rule = "must be an integer";
        BigDecimal number = number(text, rule);
        if (number.compareTo(BigDecimal.valueOf(min)) < 0 || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw new TypeConversionException(text + " " + rule + " between " + min + " and " + max);
        }
        if (number.stripTrailingZeros().scale() > 0) {
            throw new TypeConversionException(text + " " + rule);
        }
        return number.longValueExact();
    }

    private static BigDecimal number(String text, String rule) {
        BigDecimal number = NumberText.read(text);
        if (number == null) {
            throw new TypeConversionException(text + " " + rule + NumberText.hint(text));
        }
        return number;
    }

    public static void requirePositive(String option, long value) {
        if (value < 1) {
            throw new InvalidInputException(option + " " + value + " must be at least 1");
        }
    }

    public static Duration duration(String option, String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(option + " " + text + ": " + e.getMessage(), e);
        }
    }

    /** Parses a relative change such as {@code 5%} or {@code 0.05}. */
    public static double fraction(String option, String text) {
        try {
            return ShareText.parseChange(option, text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()).replaceFirst("=", " "), e);
        }
    }

    /** Creates the directory of {@code --out}, if the option was given. */
    public static void createOutputDirectory(@Nullable Path directory) {
        if (directory == null) {
            return;
        }
        if (directory.toString().isBlank()) {
            throw new InvalidInputException("--out " + directory + " must name a directory");
        }
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new InvalidInputException("--out " + directory + " must be a directory that can be created", e);
        }
        if (!Files.isWritable(directory)) {
            throw new InvalidInputException("--out " + directory + " must be a writable directory");
        }
    }

    public static void requireWritable(Path file) {
        if (Files.isDirectory(file)) {
            throw new InvalidInputException("file=" + file + " must be a file, but is a directory");
        }
        Path parent = file.toAbsolutePath().getParent();
        while (parent != null && !Files.exists(parent)) {
            parent = parent.getParent();
        }
        if (parent == null || !Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new InvalidInputException("file=" + file + " must be in a writable directory");
        }
    }

    /** Converts the name of an output file whose extension selects its format. */
    static Path outputFile(String text, Consumer<Path> requireFormat) {
        try {
            Path file = Path.of(text);
            requireFormat.accept(file);
            requireWritable(file);
            return file;
        } catch (InvalidInputException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        } catch (InvalidPathException e) {
            throw new TypeConversionException("file=" + text + " must be a valid file name");
        }
    }
}
