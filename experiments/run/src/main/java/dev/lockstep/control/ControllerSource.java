package dev.lockstep.control;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.lockstep.data.UserClasses;
import dev.lockstep.node.Internal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.TokenBuffer;

/**
 * The code of a user's controller: a class name, or a factory of the running program. A factory survives the conversion
 * of a scenario to a tree and back, as in a sweep. In text it becomes a description, which cannot be run.
 */
public final class ControllerSource extends JacksonSerializable.Base {

    private static final String IN_PROCESS = "code in ";

    private final String name;
    private final @Nullable Supplier<? extends Controller> factory;

    private ControllerSource(String name, @Nullable Supplier<? extends Controller> factory) {
        this.name = name;
        this.factory = factory;
    }

    /** Returns the source for a class, given by its binary name. */
    public static ControllerSource ofClass(String name) {
        return new ControllerSource(name.strip(), null);
    }

    static ControllerSource of(Class<?> origin, Supplier<? extends Controller> factory) {
        // the name of a lambda's own class differs between JVMs
        return new ControllerSource(IN_PROCESS + origin.getName().replaceFirst("\\$\\$Lambda.*", ""), factory);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static ControllerSource parse(Object value) {
        if (value instanceof ControllerSource embedded) {
            return embedded;
        } else if (value instanceof String text) {
            return ofClass(text);
        }
        throw new IllegalArgumentException("type=" + value + " must be the name of a class");
    }

    /** Returns whether only the program that built the scenario has the controller's code. */
    @Internal
    public boolean isInProcess() {
        return name.startsWith(IN_PROCESS);
    }

    String simpleName() {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf(' ')) + 1);
    }

    /**
     * Checks that a controller can be created, without running any of its code.
     *
     * @throws IllegalArgumentException if the class is missing or unsuitable
     */
    @Internal
    public void validate(@Nullable ObjectNode settings) {
        if (factory != null) {
            return;
        }
        Class<? extends Controller> type = load();
        if (type.isRecord()) {
            UserClasses.bind(type, settings);
        } else if (settings != null) {
            throw new IllegalArgumentException("settings must be omitted, because " + name + " is not a record");
        } else if (!isInstantiable(type)) {
            throw new IllegalArgumentException("type=" + name
                    + " must be a record, or a public class with a public constructor without parameters");
        }
    }

    Controller create(@Nullable ObjectNode settings) {
        if (factory != null) {
            return Objects.requireNonNull(factory.get(), "the factory of the controller returned null");
        }
        Class<? extends Controller> type = load();
        try {
            return type.isRecord()
                    ? UserClasses.bind(type, settings)
                    : type.getConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + name, e);
        }
    }

    /** Returns the sources of the custom controllers in a scenario's list. */
    @Internal
    public static Stream<ControllerSource> allIn(@Nullable List<ControllerConfig> controllers) {
        return Stream.ofNullable(controllers)
                .flatMap(List::stream)
                .flatMap(config ->
                        config instanceof ControllerConfig.Custom custom ? Stream.of(custom.type()) : Stream.empty());
    }

    /** Returns the class that the scenario names, or empty if the controller was passed to the Java API. */
    @Internal
    public Optional<Class<? extends Controller>> namedClass() {
        return isInProcess() ? Optional.empty() : Optional.of(load());
    }

    private Class<? extends Controller> load() {
        if (isInProcess()) {
            throw new IllegalArgumentException("type=" + name + " must be the name of a class: a controller that was"
                    + " passed to the Java API runs only in the program that passed it");
        }
        return UserClasses.load(name, Controller.class, UserClasses.contextLoader(), List.of());
    }

    private static boolean isInstantiable(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && !Modifier.isAbstract(type.getModifiers())
                && Arrays.stream(type.getConstructors()).anyMatch(constructor -> constructor.getParameterCount() == 0);
    }

    @Override
    @Internal
    public void serialize(JsonGenerator generator, SerializationContext provider) {
        if (factory != null && generator instanceof TokenBuffer tree) {
            tree.writeEmbeddedObject(this);
        } else {
            generator.writeString(name);
        }
    }

    @Override
    @Internal
    public void serializeWithType(JsonGenerator generator, SerializationContext provider, TypeSerializer types) {
        serialize(generator, provider);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ControllerSource that
                && name.equals(that.name)
                && Objects.equals(factory, that.factory);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
