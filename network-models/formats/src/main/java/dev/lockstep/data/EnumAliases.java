package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.lockstep.node.Internal;
import java.util.List;

/** Reads the other names that files may use for an enum constant. */
@Internal
public final class EnumAliases {
    private EnumAliases() {}

    public static List<String> of(Enum<?> constant) {
        try {
            JsonAlias aliases =
                    constant.getDeclaringClass().getField(constant.name()).getAnnotation(JsonAlias.class);
            return aliases == null ? List.of() : List.of(aliases.value());
        } catch (NoSuchFieldException renamedByAnObfuscator) {
            return List.of();
        }
    }
}
