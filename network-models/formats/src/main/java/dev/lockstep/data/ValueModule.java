package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import dev.lockstep.node.ExtraValue;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.type.ReferenceType;

/**
 * The Jackson module that implements the three mapping rules of this package. A record with a {@link JsonCreator}
 * defines its own format and is left to Jackson.
 */
final class ValueModule extends SimpleModule {

    private static final long serialVersionUID = 1L;

    ValueModule() {
        super("lockstep");
        addDeserializer(Duration.class, new DurationDeserializer());
        addSerializer(Duration.class, new DurationSerializer());
        ScalarDeserializers.addTo(this);
        ExtraValues.addTo(this);
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addDeserializers(new ValueDeserializers());
        context.addSerializers(new ValueSerializers());
        context.addKeyDeserializers((type, _, _) -> {
            rejectTimeAndOptional(type);
            return null;
        });
    }

    /** Jackson would read these in forms of its own, which a scenario does not have. A duration as a value has its own reader. */
    private static void rejectTimeAndOptional(JavaType type) {
        String name = type.getRawClass().getName();
        if (!type.isEnumType() && (name.startsWith("java.time.") || name.startsWith("java.util.Optional"))) {
            throw InvalidDefinitionException.from((JsonParser) null, "the type " + name + " is not supported", type);
        }
    }

    static boolean isPlainRecord(Class<?> type) {
        return type.isRecord() && type != ExtraValue.class && !hasCreator(type);
    }

    /**
     * Returns whether the type is a sealed interface of records, which is serialized as an object with a single field.
     */
    static boolean isOneOf(Class<?> type) {
        if (!type.isInterface() || !type.isSealed() || hasCreator(type)) {
            return false;
        }
        for (Class<?> permitted : type.getPermittedSubclasses()) {
            if (!permitted.isRecord() && !isOneOf(permitted)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the records of a sealed interface and of its sealed subinterfaces, in declaration order. */
    static List<Class<?>> recordsOf(Class<?> family) {
        List<Class<?>> records = new ArrayList<>();
        for (Class<?> permitted : family.getPermittedSubclasses()) {
            if (permitted.isRecord()) {
                records.add(permitted);
            } else {
                records.addAll(recordsOf(permitted));
            }
        }
        return records;
    }

    /** Returns whether a record is serialized inside an object whose only field has its name. */
    static boolean isNamed(Class<?> type) {
        return isPlainRecord(type) && familyOf(type) != null && !isNameless(type);
    }

    /** Returns whether a record is serialized without its name. */
    static boolean isNameless(Class<?> type) {
        Shorthand shorthand = type.getAnnotation(Shorthand.class);
        return shorthand != null && shorthand.nameless();
    }

    /** Returns the sealed interface of records that {@code type} implements, or null. */
    static @Nullable Class<?> familyOf(Class<?> type) {
        for (Class<?> parent : type.getInterfaces()) {
            if (isOneOf(parent)) {
                return parent;
            }
        }
        return null;
    }

    private static boolean hasCreator(Class<?> type) {
        for (Method method : type.getDeclaredMethods()) {
            if (method.isAnnotationPresent(JsonCreator.class)) {
                return true;
            }
        }
        return false;
    }

    private static final class ValueDeserializers extends Deserializers.Base {

        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return type.isEnum() || isOneOf(type) || isPlainRecord(type);
        }

        @Override
        public ValueDeserializer<?> findEnumDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
            return new ScalarDeserializers.Enums(type.getRawClass());
        }

        @Override
        public @Nullable ValueDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
            Class<?> raw = type.getRawClass();
            if (raw != Duration.class) {
                rejectTimeAndOptional(type);
            }
            if (isOneOf(raw)) {
                return new OneOfDeserializer(raw);
            }
            return isPlainRecord(raw) ? new RecordDeserializer(type) : null;
        }

        @Override
        public @Nullable ValueDeserializer<?> findReferenceDeserializer(
                ReferenceType type,
                DeserializationConfig config,
                BeanDescription.Supplier description,
                TypeDeserializer contentTypes,
                ValueDeserializer<?> content) {
            rejectTimeAndOptional(type);
            return null;
        }
    }

    private static final class ValueSerializers extends Serializers.Base {

        @Override
        public @Nullable ValueSerializer<?> findSerializer(
                SerializationConfig config,
                JavaType type,
                BeanDescription.Supplier description,
                JsonFormat.Value format) {
            Class<?> raw = type.getRawClass();
            return isPlainRecord(raw) ? new RecordSerializer(raw) : null;
        }
    }
}
