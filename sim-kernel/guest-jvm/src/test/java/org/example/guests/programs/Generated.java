package org.example.guests.programs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Generates classes that are not on the class path, from templates that are. */
public final class Generated {
    private Generated() {}

    /** Returns the name of the class that is generated from a template. */
    public static String nameOf(Class<?> template) {
        return template.getName().replace("Template", "Generated");
    }

    public static byte[] from(Class<?> template) {
        return from(template, Map.of());
    }

    /** Copies a template, replacing some of its string constants and some parts of class names. */
    public static byte[] from(Class<?> template, Map<String, String> replacements) {
        ClassWriter writer = new ClassWriter(0);
        Remapper remapper = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                String mapped = name.replace("Template", "Generated");
                for (Map.Entry<String, String> entry : replacements.entrySet()) {
                    mapped = mapped.replace(entry.getKey(), entry.getValue());
                }
                return mapped;
            }

            @Override
            public Object mapValue(Object value) {
                return value instanceof String text ? replacements.getOrDefault(text, text) : super.mapValue(value);
            }
        };
        new ClassReader(bytesOf(template)).accept(new ClassRemapper(writer, remapper), 0);
        return writer.toByteArray();
    }

    public static boolean isCurrent(Thread thread) {
        return thread.equals(Thread.currentThread());
    }

    public static byte[] bytesOf(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
