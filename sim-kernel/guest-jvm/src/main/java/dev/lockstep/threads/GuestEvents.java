package dev.lockstep.threads;

import dev.lockstep.application.EventSink;
import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.AssertionEvent.AssertionFailed;
import dev.lockstep.hosting.AssertionEvent.AssertionHeld;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Internal;
import dev.lockstep.threads.jdk.Texts;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the application events and assertions of one process, simulated or real, to its services. This class is not rewritten, so
 * only the {@code toString} method of a value can affect the schedule. Thread-safe.
 */
@Internal
public final class GuestEvents extends EventSink {

    private final GuestServices services;
    private final Function<Object, String> toText;

    /** An assertion may be in a hot loop, so only its first success is reported. */
    private final Set<String> held = ConcurrentHashMap.newKeySet();

    private GuestEvents(GuestServices services, Function<Object, String> toText) {
        this.services = services;
        this.toText = toText;
    }

    /** Connects the threads of a simulated process. */
    static void install(Incarnation incarnation, GuestServices services) {
        incarnation.provide(GuestEvents.class, new GuestEvents(services, Texts::of));
        install(() -> GuestRuntime.isGuestThread() ? Incarnation.current().service(GuestEvents.class) : null);
    }

    /** Connects all threads of this JVM, which is a real process. */
    public static void installInJvm(GuestServices services) {
        GuestEvents events = new GuestEvents(services, Object::toString);
        install(() -> events);
    }

    @Override
    protected void emit(@Nullable String name, @Nullable Object @Nullable [] namesAndValues) {
        services.emit(event(checked("emit", name), fields("emit", namesAndValues)));
    }

    @Override
    protected void always(boolean condition, @Nullable String name, @Nullable Object @Nullable [] namesAndValues) {
        String assertion = checked("always", name);
        Map<String, @Nullable Object> details = fields("always", namesAndValues);
        if (!condition) {
            services.emit(new AssertionFailed(event(assertion, details), callSite()));
        } else if (held.add(assertion)) {
            services.emit(new AssertionHeld(assertion));
        }
    }

    @Override
    protected void sometimes(boolean condition, @Nullable String name) {
        services.sometimes(condition, checked("sometimes", name));
    }

    private String checked(String method, @Nullable Object name) {
        if (name instanceof String text && !text.isBlank()) {
            return text;
        }
        String value = name instanceof String ? "\"" + name + "\"" : name == null ? "null" : toText.apply(name);
        throw misuse("Events." + method, "name=" + value + " must be a string that is not blank");
    }

    private Map<String, @Nullable Object> fields(String method, @Nullable Object @Nullable [] namesAndValues) {
        if (namesAndValues == null || namesAndValues.length % 2 != 0) {
            throw misuse("Events." + method, "namesAndValues must have a value after each name");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String field = checked(method, namesAndValues[i]);
            Object value = namesAndValues[i + 1];
            if (fields.containsKey(field)) {
                throw misuse("Events." + method, "the field " + field + " must not be repeated");
            } else if (value != null && value.getClass().isArray()) {
                throw misuse("Events." + method, "the field " + field + " must not be an array; convert it to text");
            }
            fields.put(field, value);
        }
        return fields;
    }

    private ApplicationEvent event(String name, Map<String, @Nullable Object> fields) {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.forEach((field, value) -> {
            try {
                texts.put(field, value == null ? "null" : String.valueOf(toText.apply(value)));
            } catch (RuntimeException e) {
                // it would not be thrown in production, so the application must not see it
                throw misuse(name, "toString of the field " + field + " threw " + FailedCode.describe(e));
            }
        });
        return new ApplicationEvent(name, texts);
    }

    /** Ends the run as bad input, whatever the caller catches. */
    private RuntimeException misuse(String subject, String problem) {
        RuntimeException rejection = new UnsupportedGuestException(subject + " at " + callSite() + ": " + problem);
        services.abort(rejection);
        return rejection;
    }

    private static String callSite() {
        return FailedCode.locationUnderTest(List.of(CallSites.ofGuest(new Throwable().getStackTrace())))
                .orElse("an unknown line");
    }
}
