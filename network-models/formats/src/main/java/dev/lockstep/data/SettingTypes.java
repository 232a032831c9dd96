package dev.lockstep.data;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.ClassUtil;

/**
 * Explains why a user's record of settings cannot be written or read. Jackson handles some types in addition to the supported ones, so
 * the types are examined only after a failure.
 */
final class SettingTypes {

    private static final String SUPPORTED =
            "numbers, booleans, String, enums, Duration, records, sealed interfaces of records,"
                    + " and arrays, List, Set or Map of these; a key must be a String, a number or an enum";

    private final List<Class<?>> visited = new ArrayList<>();
    private final List<String> unsupported = new ArrayList<>();

    private SettingTypes() {}

    /** Returns an error that names the components with unsupported types, or the failure itself if there are none. */
    static IllegalArgumentException explain(Class<?> record, IllegalArgumentException failure) {
        SettingTypes types = new SettingTypes();
        types.visit(record, "settings");
        return types.unsupported.isEmpty()
                ? failure
                : new InvalidInputException(
                        String.join(", ", types.unsupported) + " in " + record.getName()
                                + " must have a supported type: " + SUPPORTED,
                        failure);
    }

    /** Returns whether reading failed for a type, as opposed to a wrong name or value in the input. */
    static boolean isCause(InvalidInputException failure) {
        if (failure.getCause() instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return !isSupported(TypeFactory.createDefaultInstance().constructType(mismatch.getTargetType()));
        }
        return failure.getCause() instanceof InvalidDefinitionException;
    }

    private void visit(Class<?> record, String path) {
        if (!ValueModule.isPlainRecord(record) || visited.contains(record)) {
            return;
        }
        visited.add(record);
        for (RecordComponent component : RecordType.of(record).components()) {
            JavaType type = TypeFactory.createDefaultInstance().constructType(component.getGenericType());
            String field = path + "." + component.getName();
            if (!supportsAllParts(type, field)) {
                String name = component.getGenericType().getTypeName().replaceAll("\\w+[.$]", "");
                Class<?> family = ValueModule.familyOf(type.getRawClass());
                unsupported.add(field + " (" + name
                        + (family == null ? "" : "; declare it as " + family.getSimpleName()) + ")");
            }
        }
    }

    /** Also visits the records in a type, which report their own components. */
    private boolean supportsAllParts(JavaType type, String path) {
        Class<?> raw = type.getRawClass();
        if (ValueModule.isOneOf(raw)) {
            ValueModule.recordsOf(raw).forEach(record -> visit(record, path + "." + OneOfDeserializer.nameOf(record)));
        }
        visit(raw, path);
        return isSupported(type)
                && !ValueModule.isNamed(raw)
                && (!type.isMapLikeType() || isKey(type.getKeyType().getRawClass()))
                && (!type.isContainerType() || supportsAllParts(type.getContentType(), path));
    }

    /** Ignores the type's components, keys and elements. */
    private static boolean isSupported(JavaType type) {
        Class<?> raw = type.getRawClass();
        return type.isContainerType()
                ? raw.isArray() || ClassUtil.isJDKClass(raw)
                : isKey(raw) || raw == Duration.class || raw.isRecord() || ValueModule.isOneOf(raw);
    }

    private static boolean isKey(Class<?> type) {
        return ClassUtil.primitiveType(type) != null
                || Number.class.isAssignableFrom(type)
                || type == String.class
                || type.isEnum();
    }
}
