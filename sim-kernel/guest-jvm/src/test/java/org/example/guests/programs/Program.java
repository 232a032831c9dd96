package org.example.guests.programs;

import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;

/** Finds and runs programs. */
public final class Program {
    private Program() {}

    /** Runs the programs of the class {@code arguments[0]}, and stores their results in the file {@code arguments[1]}. */
    public static void main(String[] arguments) throws Exception {
        Properties results = new Properties();
        for (String name : namesIn(Class.forName(arguments[0]))) {
            results.setProperty(name, run(arguments[0], name));
        }
        try (OutputStream out = Files.newOutputStream(Path.of(arguments[1]))) {
            results.store(out, null);
        }
        Runtime.getRuntime().halt(0);
    }

    public static List<String> namesIn(Class<?> programs) {
        return Arrays.stream(programs.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .map(Method::getName)
                .sorted()
                .toList();
    }

    /** Returns the result of a program as text. */
    public static String run(String className, String name) throws Exception {
        Class<?> programs = Class.forName(className);
        try {
            return String.valueOf(
                    SocketCases.class.isAssignableFrom(programs)
                            ? SocketCases.run(programs, name)
                            : programs.getMethod(name).invoke(null));
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(name + " failed", e.getCause());
        }
    }
}
