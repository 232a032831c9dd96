package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names and strings in a class file (JVMS §4.4).
 *
 * @param classes the classes that it refers to, as in {@code java/util/Map$Entry}
 * @param literals its string literals
 * @param texts all of its text, including the above
 */
@Internal
public record ConstantPool(List<String> classes, List<String> literals, List<String> texts) {

    /** Reads the start of a class file. */
    public static ConstantPool read(InputStream classFile) throws IOException {
        DataInputStream in = new DataInputStream(classFile);
        in.skipNBytes(8);
        int count = in.readUnsignedShort();
        Map<Integer, String> texts = new TreeMap<>();
        List<Integer> classes = new ArrayList<>();
        List<Integer> literals = new ArrayList<>();
        for (int i = 1; i < count; i++) {
            switch (in.readUnsignedByte()) {
                case 1 -> texts.put(i, in.readUTF());
                case 7 -> classes.add(in.readUnsignedShort());
                case 8 -> literals.add(in.readUnsignedShort());
                case 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    i++;
                }
                default -> in.skipNBytes(4);
            }
        }
        return new ConstantPool(
                classes.stream().map(texts::get).toList(),
                literals.stream().map(texts::get).toList(),
                List.copyOf(texts.values()));
    }
}
