package dev.lockstep.threads.loader;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.objectweb.asm.Type;

/**
 * Matches members by their {@linkplain #signature signature}. In a pattern, {@code *} stands for any text and {@code
 * {a,b}} for either text. A pattern without parentheses matches all overloads.
 */
final class MemberPattern {
    private final String text;

    /** For each alternative, the literal parts between its asterisks. */
    private final List<String[]> alternatives = new ArrayList<>();

    MemberPattern(String text) {
        this.text = text;
        expand(text.contains("(") ? text : text + "(*");
    }

    /** Returns a text such as {@code java.util.Scanner.<init>(File String)}. A field has no parameters. */
    static String signature(String owner, String name, String descriptor) {
        return signature(owner.replace('/', '.') + "." + name, descriptor);
    }

    /** Returns a signature for patterns that name no class. */
    static String signature(String name, String descriptor) {
        StringJoiner signature = new StringJoiner(" ", name + "(", ")");
        if (descriptor.startsWith("(")) {
            for (Type parameter : Type.getArgumentTypes(descriptor)) {
                String type = parameter.getClassName();
                signature.add(type.substring(type.lastIndexOf('.') + 1));
            }
        }
        return signature.toString();
    }

    boolean matches(String signature) {
        for (String[] parts : alternatives) {
            if (matches(parts, signature)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names before the parentheses, or none if one of them has an asterisk. */
    Set<String> names() {
        Set<String> names = new TreeSet<>();
        for (String[] parts : alternatives) {
            int end = parts[0].indexOf('(');
            if (end < 0) {
                return Collections.emptySet();
            }
            names.add(parts[0].substring(0, end));
        }
        return names;
    }

    /** Returns false if no signature with this prefix matches. */
    boolean mayMatch(String prefix) {
        for (String[] parts : alternatives) {
            if (parts[0].startsWith(prefix) || prefix.startsWith(parts[0])) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(String[] parts, String signature) {
        if (!signature.startsWith(parts[0])) {
            return false;
        }
        int position = parts[0].length();
        int last = parts.length - 1;
        for (int i = 1; i < last; i++) {
            int found = signature.indexOf(parts[i], position);
            if (found < 0) {
                return false;
            }
            position = found + parts[i].length();
        }
        return last == 0
                ? position == signature.length()
                : signature.endsWith(parts[last]) && signature.length() - parts[last].length() >= position;
    }

    private void expand(String pattern) {
        int open = pattern.indexOf('{');
        if (open < 0) {
            alternatives.add(pattern.split("\\*", -1));
            return;
        }
        int close = pattern.indexOf('}', open);
        for (String choice : pattern.substring(open + 1, close).split(",", -1)) {
            expand(pattern.substring(0, open) + choice + pattern.substring(close + 1));
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
