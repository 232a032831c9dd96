package dev.lockstep.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counters that are 0 at the beginning: {@code add N}, whose answer may have the new number, and {@code read}. {@code N} is a
 * whole number, below 0 to count down; {@code inc} and {@code dec} add 1 and -1.
 */
public final class CounterModel implements CallModel<Long> {

    private static final String READ = "read";
    private static final String ADD = "add";

    /** Counters at 0. */
    public CounterModel() {}

    @Override
    public List<String> functions() {
        return List.of(READ, ADD, "inc", "dec");
    }

    @Override
    public void validate(Call call) {
        CallModel.super.validate(call);
        if (call.function().equals(ADD) && !(call.argument() instanceof Number)) {
            throw new IllegalArgumentException("argument=" + call.argument() + " of add must be an integer");
        }
    }

    @Override
    public Long initial(Object part) {
        return 0L;
    }

    @Override
    public boolean isReadOnly(Call call) {
        return call.function().equals(READ);
    }

    @Override
    public @Nullable Long step(Long count, Call call, @Nullable Answer answer) {
        long next = count + added(call);
        Object told = answer == null ? null : answer.value();
        if (answer == null || isNumber(told, next)) {
            return next;
        }
        // who adds may be told nothing, or once more what was added
        boolean isRight = !isReadOnly(call) && (told == null || told.equals(call.argument()));
        return isRight ? next : null;
    }

    private static boolean isNumber(@Nullable Object value, long number) {
        return value instanceof Number told && told.longValue() == number;
    }

    private static long added(Call call) {
        return switch (call.function()) {
            case "inc" -> 1;
            case "dec" -> -1;
            case ADD -> call.argument() instanceof Number number ? number.longValue() : 0;
            default -> 0;
        };
    }
}
