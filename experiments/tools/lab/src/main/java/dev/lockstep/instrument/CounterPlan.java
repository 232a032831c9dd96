package dev.lockstep.instrument;

import dev.lockstep.coverage.InstrumentedProtocol.Branch;
import dev.lockstep.instrument.MethodCode.Step;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;

/** Assigns counters to the branches of node code and to the message types that it creates. */
final class CounterPlan {

    /** No probe increments this counter. */
    private static final int ZERO = 0;

    /** A dummy counter for switch cases that are not counted. */
    private static final int UNUSED = 1;

    final SortedMap<String, Integer> messages = new TreeMap<>();
    final SortedSet<String> assertions = new TreeSet<>();
    final Map<MethodCode, Probes> probes = new HashMap<>();

    /** Static initializers, and setup code that fills a cache for all threads. Scheduling decides which run executes them. */
    final Set<MethodCode> uncounted = new HashSet<>();

    int counters = UNUSED + 1;

    private final ProtocolClasses classes;
    private final List<Outcome> outcomes = new ArrayList<>();

    /**
     * The counters of a method. Jumps and switches share one numbering, in code order.
     *
     * @param conditions for each condition, the counter of its evaluations; the following counter holds its
     *     fall-throughs
     * @param switches for each switch, the table for {@link dev.lockstep.execution.CountingThread#countCase}
     * @param messages the counter of each message class, by internal name
     */
    record Probes(Map<Integer, Integer> conditions, Map<Integer, String> switches, Map<String, Integer> messages) {}

    private record SourceLocation(String source, int line, String method) {}

    private record Outcome(SourceLocation place, long id, int plus, int minus) {}

    CounterPlan(ProtocolClasses classes, NodeCode nodeCode) {
        this.classes = classes;
        for (ClassCode code : classes.read.values()) {
            for (MethodCode method : code.methods.values()) {
                if (nodeCode.contains(method)) {
                    plan(code, method);
                } else if (method.name().equals("<clinit>") || Modifier.isSynchronized(method.access)) {
                    uncounted.add(method);
                }
            }
        }
    }

    /** Returns the branches in source order, with names such as {@code org/example/Log.java:12 append 1/2}. */
    List<Branch> branches() {
        SortedMap<SourceLocation, List<Outcome>> byPlace = new TreeMap<>(Comparator.comparing(SourceLocation::source)
                .thenComparing(SourceLocation::line)
                .thenComparing(SourceLocation::method));
        outcomes.forEach(outcome ->
                byPlace.computeIfAbsent(outcome.place, any -> new ArrayList<>()).add(outcome));
        List<Branch> branches = new ArrayList<>();
        byPlace.forEach((place, here) -> {
            for (int i = 0; i < here.size(); i++) {
                Outcome outcome = here.get(i);
                String name = place.source + ":" + place.line + " " + place.method + " " + (i + 1) + "/" + here.size();
                branches.add(new Branch(name, outcome.id, outcome.plus, outcome.minus));
            }
        });
        return List.copyOf(branches);
    }

    private void plan(ClassCode code, MethodCode method) {
        Probes planned = new Probes(new HashMap<>(), new HashMap<>(), new HashMap<>());
        Set<Integer> generated = stringSwitches(method);
        int jump = -1;
        for (int i = 0; i < method.steps.size(); i++) {
            Step step = method.steps.get(i);
            if (step.targets().isEmpty()) {
                planReference(method, i, planned);
                continue;
            }
            jump++;
            if (!classes.isSelected(code) || method.isIgnored(i) || generated.contains(i)) {
                continue;
            }
            SourceLocation place = new SourceLocation(
                    code.source, step.line(), method.name().replaceFirst("lambda\\$(.*)\\$\\d+", "$1"));
            long id = ContentHash.of(code.name).add(method.signature).add(jump).value();
            if (step.isSwitch()) {
                planSwitch(method, i, place, id, jump, planned);
            } else if (step.isCondition() && method.successors(i).stream().noneMatch(method::isFailing)) {
                planned.conditions.put(jump, counters);
                outcomes.add(new Outcome(place, id, counters + 1, ZERO));
                outcomes.add(new Outcome(place, id + 1, counters, counters + 1));
                counters += 2;
            }
        }
        if (!planned.conditions.isEmpty() || !planned.switches.isEmpty() || !planned.messages.isEmpty()) {
            probes.put(method, planned);
        }
    }

    private void planReference(MethodCode method, int index, Probes planned) {
        Step step = method.steps.get(index);
        if (step.member().equals("sometimes(ZLjava/lang/String;)V") && index > 0) {
            Step name = method.steps.get(index - 1);
            if (name.opcode() == Opcodes.LDC) {
                assertions.add(name.member());
            }
        }
        boolean isConstant = step.opcode() == Opcodes.GETSTATIC && step.member().endsWith(":L" + step.owner() + ";");
        Class<?> type = isConstant || step.opcode() == Opcodes.NEW ? classes.type(step.owner()) : null;
        if (type != null
                && Message.class.isAssignableFrom(type)
                && classes.read.containsKey(step.owner())
                && !Modifier.isAbstract(type.getModifiers())
                && !type.isAnonymousClass()
                && !method.isIgnored(index)) {
            planned.messages.put(step.owner(), messages.computeIfAbsent(type.getSimpleName(), any -> counters++));
        }
    }

    private void planSwitch(MethodCode method, int index, SourceLocation place, long id, int jump, Probes planned) {
        Step step = method.steps.get(index);
        Label otherwise = step.targets().get(0);
        boolean isExhaustive = isExhaustive(method, index);
        List<Label> counted = step.targets().stream()
                .distinct()
                .filter(target -> !method.isFailing(method.position(target)))
                .filter(target -> !isExhaustive || !target.equals(otherwise))
                .toList();
        if (counted.size() < 2) {
            return;
        }
        StringBuilder table = new StringBuilder();
        for (int i = 0; i < step.keys().size(); i++) {
            int key = step.keys().get(i);
            table.append((char) (key >>> Character.SIZE))
                    .append((char) key)
                    .append(counter(counted, step.targets().get(i + 1)));
        }
        planned.switches.put(jump, table.append(counter(counted, otherwise)).toString());
        for (int i = 0; i < counted.size(); i++) {
            outcomes.add(new Outcome(place, id + i, counters++, ZERO));
        }
    }

    private char counter(List<Label> counted, Label target) {
        return (char) (counted.contains(target) ? counters + counted.indexOf(target) : UNUSED);
    }

    /** Returns whether a switch has a case for each constant of an enum. */
    private boolean isExhaustive(MethodCode method, int index) {
        Step selector = method.steps.get(Math.max(0, index - 1));
        Class<?> type = selector.member().equals("ordinal()I") ? classes.type(selector.owner()) : null;
        List<Label> targets = method.steps.get(index).targets();
        return type != null
                && Arrays.stream(type.getDeclaredFields())
                                .filter(Field::isEnumConstant)
                                .count()
                        == targets.stream()
                                .filter(target -> !target.equals(targets.get(0)))
                                .count();
    }

    /** Returns the compiler-generated steps that map the selector of a string switch to a case number. */
    private static Set<Integer> stringSwitches(MethodCode method) {
        Set<Integer> generated = new HashSet<>();
        for (int i = 1; i < method.steps.size(); i++) {
            Step selector = method.steps.get(i - 1);
            if (method.steps.get(i).isSwitch()
                    && selector.owner().equals("java/lang/String")
                    && selector.member().equals("hashCode()I")) {
                for (int step = i;
                        step < method.position(method.steps.get(i).targets().get(0));
                        step++) {
                    generated.add(step);
                }
            }
        }
        return generated;
    }
}
