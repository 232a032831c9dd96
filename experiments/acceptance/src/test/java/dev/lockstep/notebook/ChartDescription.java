package dev.lockstep.notebook;

import dev.lockstep.experiment.Figure;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Describes what a figure shows. Unlike its pixels, this does not depend on the fonts or the JDK. A figure has no accessors, so this class reads fields. */
final class ChartDescription {

    private ChartDescription() {}

    /** Returns a checksum of the figure's data, axes and notes. */
    static String of(Figure figure) {
        return "figure " + checksum(figure);
    }

    private static String checksum(Object part) {
        CRC32 checksum = new CRC32();
        checksum.update(fields(part).getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "%08x", checksum.getValue());
    }

    private static String fields(Object part) {
        Map<String, String> values = new TreeMap<>();
        for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    values.put(type.getSimpleName() + "." + field.getName(), text(read(field, part)));
                }
            }
        }
        return values.toString();
    }

    private static @Nullable Object read(Field field, Object part) {
        try {
            field.setAccessible(true);
            return field.get(part);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String text(@Nullable Object value) {
        if (value instanceof Number number) {
            // The last bits of Math.log and Math.pow depend on the platform.
            return Float.toHexString(number.floatValue());
        }
        if (value == null || value instanceof String || value instanceof Boolean || value instanceof Enum) {
            return String.valueOf(value);
        }
        if (value instanceof Record) {
            return fields(value);
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .sorted()
                    .toList()
                    .toString();
        }
        if (value instanceof Collection<?> elements) {
            return text(elements.toArray());
        }
        if (value.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> text(Array.get(value, i)))
                    .toList()
                    .toString();
        }
        return "";
    }
}
