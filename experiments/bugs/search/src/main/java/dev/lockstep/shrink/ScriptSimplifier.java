package dev.lockstep.shrink;

import dev.lockstep.check.ViolationFacts;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a script. It removes operations by delta debugging (Zeller and Hildebrandt, 2002), then simplifies the keys,
 * values, kinds, clients and times of the rest.
 */
final class ScriptSimplifier {

    /** Up to this length, a script is easier to follow than the workload that generated it, and is edited in detail. */
    static final int MAX_READABLE = 32;

    /** Delta debugging gives up on a script that still has this many blocks. */
    static final int MAX_BLOCKS = 128;

    private static final String FIRST_KEY = "k0";
    private static final int LETTERS = 26;

    private ScriptSimplifier() {}

    /** Returns passes that remove consecutive operations, one per block size, largest first. */
    static List<Function<Script, Stream<Script>>> removals() {
        List<Function<Script, Stream<Script>>> passes = new ArrayList<>();
        passes.add(script -> Stream.of(new Script(List.of())));
        IntStream.iterate(Integer.highestOneBit(ScriptRecorder.MAX_OPERATIONS), size -> size > 0, size -> size / 2)
                .forEach(size -> passes.add(script -> withoutBlocks(script, size)));
        return passes;
    }

    /**
     * Returns whether a script is a better counterexample than the workload that invoked {@code invoked} operations.
     */
    static boolean isWorthKeeping(Script script, int invoked) {
        int count = script.operations().size();
        return count <= MAX_READABLE || (count <= MAX_BLOCKS && count <= invoked / 2);
    }

    /** Returns scripts with simpler values. Those of whole servers keep their text, by which explanations follow their bytes. */
    static Stream<Script> simplerValues(Script script, boolean keepsText) {
        Script renamed = keepsText ? script : withLetters(script);
        return Stream.of(withoutSizes(renamed), renamed, withoutSizes(script));
    }

    /** Returns passes that edit the operations of a short script. */
    static List<Function<Script, Stream<Script>>> edits() {
        return List.of(
                script -> Stream.of(each(script, operation -> RecordCopy.with(operation, "key", FIRST_KEY))),
                script -> oneByOne(script, ScriptSimplifier::asPut),
                script -> Stream.of(each(script, operation -> RecordCopy.with(operation, "server", null))),
                script -> oneByOne(script, ScriptSimplifier::atEarlierClients));
    }

    /** Returns scripts in which all operations, or a single one, have a rounder time. */
    static Stream<Script> rounderTimes(Script script) {
        Stream<Script> all = Stream.of(1_000_000L, 100_000L, 1_000L)
                .map(grid -> each(
                        script,
                        operation -> RecordCopy.with(
                                operation,
                                "at",
                                operation.at().minusNanos(operation.at().toNanos() % grid))));
        return Stream.concat(
                all,
                oneByOne(
                        script,
                        operation -> Rounding.rounder(operation.at()).map(at -> RecordCopy.with(operation, "at", at))));
    }

    /** Fits a script to fewer clients by renumbering them in order of first appearance, modulo {@code clients}. */
    static Script forClients(Script script, int clients) {
        List<Integer> used = script.operations().stream()
                .map(ScriptedOperation::client)
                .distinct()
                .toList();
        if (clients == 0 || used.stream().allMatch(client -> client < clients)) {
            return script;
        }
        return each(
                script, operation -> RecordCopy.with(operation, "client", used.indexOf(operation.client()) % clients));
    }

    static Complexity complexity(Script script) {
        return Complexity.sum(
                script.operations().stream().map(ScriptSimplifier::complexity).toList());
    }

    private static Complexity complexity(ScriptedOperation operation) {
        long details = Stream.of(
                        operation.kind() != OperationKind.GET && operation.kind() != OperationKind.PUT,
                        !operation.key().equals(FIRST_KEY),
                        operation.value() != null && operation.value().length() > 1,
                        operation.size() != null,
                        operation.server() != null)
                .filter(isPresent -> isPresent)
                .count();
        return new Complexity(
                1 + details + operation.client(),
                Rounding.roughness(operation.at()),
                operation.at().toMillis()
                        + (operation.value() == null ? 0 : operation.value().charAt(0)));
    }

    /**
     * Returns large reductions guided by a violation, which drop unrelated reads, other keys and everything before the
     * operations involved. An operation's ID equals its index unless a client was down or there are groups; a wrong
     * guess only costs one run.
     */
    static Stream<Script> focused(Script script, ViolationFacts facts) {
        List<ScriptedOperation> all = script.operations();
        long first = facts.operations().stream().min(Long::compare).orElse(0L);
        IntPredicate isNamed = i -> facts.operations().contains((long) i);
        IntPredicate matters = isNamed.or(i -> all.get(i).kind() != OperationKind.GET);
        IntPredicate hasKey =
                i -> facts.keys().isEmpty() || facts.keys().contains(all.get(i).key());
        IntPredicate isLate = i -> i >= first;
        return Stream.of(matters.and(hasKey).and(isLate), matters.and(hasKey), hasKey, matters, isLate)
                .map(isKept -> new Script(IntStream.range(0, all.size())
                        .filter(isKept)
                        .mapToObj(all::get)
                        .toList()));
    }

    /**
     * Returns scripts with only the last operations of a long one, at their original times. Up to one early operation per replica
     * precedes them, so that a leadership that rotates with each entry can reach the same replica.
     */
    static Stream<Script> lastOperations(Script script, int replicas) {
        List<ScriptedOperation> all = script.operations();
        return Stream.of(2, 4, 8)
                .flatMap(last -> IntStream.rangeClosed(0, Math.min(replicas, all.size() / 2 - last))
                        .mapToObj(first -> new Script(Stream.concat(
                                        all.stream().limit(first), all.stream().skip(all.size() - last))
                                .toList())));
    }

    private static Stream<Script> withoutBlocks(Script script, int size) {
        int count = script.operations().size();
        if (size >= count || count / size > MAX_BLOCKS) {
            return Stream.empty();
        }
        return IntStream.iterate(0, from -> from < count, from -> from + size).mapToObj(from -> {
            List<ScriptedOperation> rest = new ArrayList<>(script.operations());
            rest.subList(from, Math.min(from + size, count)).clear();
            return new Script(rest);
        });
    }

    /**
     * Replaces values with single letters. They stay distinct, which the linearizability check needs in order to be
     * fast and to identify the conflict.
     */
    private static Script withLetters(Script script) {
        List<String> values = script.operations().stream()
                .map(ScriptedOperation::value)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (values.size() > LETTERS) {
            return script;
        }
        return each(
                script,
                operation -> new ScriptedOperation(
                        operation.at(),
                        operation.client(),
                        operation.kind(),
                        operation.key(),
                        letter(operation.value(), values),
                        letter(operation.expected(), values),
                        operation.size(),
                        operation.server()));
    }

    private static @Nullable String letter(@Nullable String value, List<String> values) {
        return value == null || !values.contains(value) ? value : Character.toString('a' + values.indexOf(value));
    }

    private static Script withoutSizes(Script script) {
        return each(script, operation -> RecordCopy.with(operation, "size", null));
    }

    private static Stream<ScriptedOperation> asPut(ScriptedOperation write) {
        return write.value() == null
                ? Stream.empty()
                : Stream.of(new ScriptedOperation(
                        write.at(), write.client(), OperationKind.PUT, write.key(), write.value(), null, write.size()));
    }

    private static Stream<ScriptedOperation> atEarlierClients(ScriptedOperation operation) {
        return IntStream.range(0, Math.min(2, operation.client()))
                .mapToObj(client -> RecordCopy.with(operation, "client", client));
    }

    private static Script each(Script script, UnaryOperator<ScriptedOperation> edit) {
        return new Script(script.operations().stream().map(edit).toList());
    }

    private static Stream<Script> oneByOne(
            Script script, Function<ScriptedOperation, Stream<ScriptedOperation>> alternatives) {
        List<ScriptedOperation> operations = script.operations();
        return IntStream.range(0, operations.size() > MAX_READABLE ? 0 : operations.size())
                .boxed()
                .flatMap(i -> alternatives.apply(operations.get(i)).map(alternative -> {
                    List<ScriptedOperation> changed = new ArrayList<>(operations);
                    changed.set(i, alternative);
                    return new Script(changed);
                }));
    }
}
