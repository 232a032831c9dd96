package dev.lockstep.server.child;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Makes a node's directory its root directory. It works on strings, because the JDK's file classes call it.
 *
 * @param root the node's directory, which is also the working directory
 * @param shared the files and directories of this computer that stay visible, such as the JDK and the jars
 */
record NodeRoot(String root, List<String> shared) {

    /** Returns the path on this computer. Translating it again changes nothing. */
    String translate(String path) {
        if (!path.startsWith("/") && !path.contains("..")) {
            return path;
        } else if (isUnder(root, path)) {
            return root + normalize(path.substring(root.length()));
        }
        String normal = normalize(path);
        for (String visible : shared) {
            if (isUnder(visible, normal)) {
                return normal;
            }
        }
        return isUnder(root, normal) ? normal : root + normal;
    }

    private static boolean isUnder(String directory, String path) {
        return path.startsWith(directory)
                && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
    }

    /** Returns an absolute path without dots. The root is its own parent. */
    private static String normalize(String path) {
        if (path.startsWith("/") && !path.contains("/.")) {
            return path;
        }
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.addLast(name);
            }
        }
        return "/" + String.join("/", names);
    }
}
