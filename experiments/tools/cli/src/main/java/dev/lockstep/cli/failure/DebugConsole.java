package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.debug.Debugger;
import dev.lockstep.debug.LastWrite;
import dev.lockstep.debug.RunState;
import dev.lockstep.debug.Step;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.state.FieldTree;
import dev.lockstep.story.Futures;
import dev.lockstep.story.Sentence;
import dev.lockstep.trace.Dispatch;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Interprets the commands of {@code lockstep debug}. An invalid command prints an error and has no effect. */
final class DebugConsole {

    private static final List<String> COMMANDS = List.of(
            "step",
            "back",
            "event",
            "time",
            "node",
            "end",
            "state",
            "show",
            "storage",
            "changes",
            "filter",
            "list",
            "last-write",
            "faults",
            "without",
            "help",
            "quit");

    private static final int MAX_MESSAGES = 20;
    private static final int MAX_FIELDS = 100;
    private static final int NAME_WIDTH = 10;

    private final Debugger debugger;
    private final Violation failure;
    private final CommandSession session;
    private final PrintStream out;
    private EventFilter filter = EventFilter.NONE;
    private String last = "help";

    DebugConsole(Debugger debugger, Violation failure, CommandSession session) {
        this.debugger = debugger;
        this.failure = failure;
        this.session = session;
        this.out = session.out();
    }

    /** Executes one input line; an empty line repeats the previous command. Returns false to quit. */
    boolean execute(String line) {
        String typed = line.isBlank() ? last : line.strip();
        last = typed;
        String[] words = typed.split("\\s+");
        if (words[0].equals("quit") || words[0].equals("exit")) {
            return false;
        }
        try {
            execute(words);
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage());
        }
        return true;
    }

    private void execute(String[] words) {
        switch (words[0]) {
            case "step", "s" -> move(words, true);
            case "back", "b" -> move(words, false);
            case "event", "e" -> {
                debugger.toEvent(number(words, 1));
                printHere();
            }
            case "time", "t" -> {
                debugger.toTime(DurationText.parse(word(words, 1, "a time, as in: time 1.5s")));
                printHere();
            }
            case "node", "n" -> {
                if (!debugger.toNodesNextEvent(node(words, 1))) {
                    out.println("the node has no more events");
                }
                printHere();
            }
            case "end" -> {
                debugger.toEvent(failure.event());
                printHere();
            }
            case "state" -> printState();
            case "show" -> printNode(node(words, 1), rest(words, 2));
            case "storage" ->
                StorageText.lines(debugger, debugger.storage(node(words, 1))).forEach(line -> out.println("  " + line));
            case "filter", "f" -> setFilter(words);
            case "list", "l" -> printList(words.length > 1 ? number(words, 1) : MAX_MESSAGES);
            case "last-write" -> toLastWrite(words);
            case "changes", "c" -> printChanges();
            case "faults" -> printFaults();
            case "without", "w" -> printWithout(words);
            case "help", "h", "?" -> printHelp();
            default -> out.println("command=" + Suggestions.unknown(words[0], COMMANDS));
        }
    }

    private void move(String[] words, boolean isForward) {
        long count = words.length > 1 ? number(words, 1) : 1;
        for (long i = 0; i < count; i++) {
            if (!toMatch(isForward)) {
                if (!filter.equals(EventFilter.NONE)) {
                    out.println("no " + (isForward ? "later" : "earlier") + " event matches the filter");
                }
                break;
            }
            if (count <= MAX_MESSAGES && isForward) {
                printHere();
            }
        }
        if (!isForward || count > MAX_MESSAGES || debugger.event() == 0) {
            printHere();
        } else if (debugger.isAtEnd()) {
            out.println("the run ends here");
        }
    }

    /** Moves to the nearest event that matches the filter. If there is none, stays and returns false. */
    private boolean toMatch(boolean isForward) {
        long start = debugger.event();
        while (isForward ? debugger.step() : debugger.back()) {
            if (filter.matches(debugger)) {
                return true;
            }
        }
        debugger.toEvent(start);
        return false;
    }

    private void setFilter(String[] words) {
        boolean namesNode = words.length > 1 && List.of("node", "client").contains(words[1]);
        filter = EventFilter.of(
                namesNode ? node(words, 2) : -1, List.of(words).subList(namesNode ? 3 : 1, words.length));
        out.println("step, back and list use "
                + (words.length == 1 ? "all events" : "only events that match: " + rest(words, 1)));
    }

    /** Prints the last matching events up to the current one; at the beginning, those of the whole run. */
    private void printList(long count) {
        long start = debugger.event();
        debugger.toEvent(start == 0 ? failure.event() : start);
        Deque<Step> matches = new ArrayDeque<>();
        for (; debugger.event() > 0 && matches.size() < count; debugger.back()) {
            if (filter.matches(debugger)) {
                matches.addFirst(Objects.requireNonNull(debugger.here()));
            }
        }
        debugger.toEvent(start);
        matches.forEach(this::print);
        if (matches.isEmpty()) {
            out.println("no event" + (start == 0 ? "" : " up to this one") + " matches the filter");
        }
    }

    private void toLastWrite(String[] words) {
        word(words, 2, "a node and a field, as in: last-write 0 commitIndex, or: last-write 0 storage log[3]");
        LastWrite write = LastWrite.find(debugger, node(words, 1), rest(words, 2));
        if (write.event() == 0) {
            out.println("no event up to this one wrote " + write.path() + ": 'show' and 'storage' list the names");
            return;
        }
        debugger.toEvent(write.event());
        printHere();
        EventChanges.section("wrote", write.changes().stream()).forEach(line -> out.println("  " + line));
    }

    private static String rest(String[] words, int from) {
        return String.join(" ", List.of(words).subList(Math.min(from, words.length), words.length));
    }

    private static String word(String[] words, int index, String wanted) {
        if (words.length <= index) {
            throw new InvalidInputException(words[0] + " needs " + wanted);
        }
        return words[index];
    }

    private static long number(String[] words, int index) {
        String text = word(words, index, "a number, as in: " + words[0] + " 3");
        try {
            long number = Long.parseLong(text.replace(",", ""));
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below, like a negative number
        }
        throw new InvalidInputException(words[0] + " " + text + " must be a non-negative integer");
    }

    private void printHere() {
        Step here = debugger.here();
        if (here == null) {
            out.println("at the beginning, before event 1");
            return;
        }
        print(here);
    }

    private void print(Step here) {
        Dispatch event = here.dispatch();
        out.println("#" + event.event() + " at " + DurationText.formatNanos(event.timeNanos()) + ": "
                + debugger.describe(event) + (event.cause() > 0 ? " (caused by #" + event.cause() + ")" : ""));
        debugger.deviations(event).forEach(line -> out.println("    " + line));
        here.told().forEach(told -> out.println("    " + told));
        if (here.dispatch().event() == failure.event()) {
            out.println("  ✗ " + failure.invariant() + ": " + failure.detail());
        }
    }

    private void printState() {
        RunState state = debugger.state();
        out.println("after event " + state.event() + ", " + DurationText.formatNanos(state.timeNanos()));
        int width = debugger.cluster().kinds().isEmpty()
                ? NAME_WIDTH
                : 1
                        + state.nodes().stream()
                                .mapToInt(node -> node.name().length())
                                .max()
                                .orElse(0);
        for (RunState.NodeState node : state.nodes()) {
            StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "  %-" + width + "s", node.name()));
            line.append(node.isUp() ? "up  " : "DOWN")
                    .append(' ')
                    .append((String.join(", ", node.roles()) + "  " + debugger.behaviours(node.node())).strip());
            node.timers()
                    .forEach((name, expires) -> line.append("  ")
                            .append(name)
                            .append(" in ")
                            .append(DurationText.formatNanos(expires - state.timeNanos())));
            out.println(line.toString().stripTrailing());
        }
        out.println("messages in flight: " + state.underWay().size());
        state.underWay().stream()
                .limit(MAX_MESSAGES)
                .forEach(message ->
                        out.println("  " + debugger.name(message.from()) + " → " + debugger.name(message.to()) + " in "
                                + DurationText.formatNanos(message.arrivesNanos() - state.timeNanos()) + "  "
                                + debugger.text(message.message())));
    }

    private void printChanges() {
        printHere();
        Step here = debugger.here();
        if (here != null) {
            EventChanges.of(debugger, here.dispatch().node()).forEach(line -> out.println("  " + line));
        }
    }

    private int node(String[] words, int index) {
        List<String> names = debugger.cluster().kinds().nodeNames();
        if (!names.isEmpty() && words.length > index && Character.isLetter(words[index].charAt(0))) {
            if (!names.contains(words[index])) {
                throw new InvalidInputException("node=" + Suggestions.unknown(words[index], names));
            }
            return names.indexOf(words[index]);
        }
        long node = number(words, index);
        int nodes = debugger.state().nodes().size();
        if (node >= nodes) {
            throw new InvalidInputException("node=" + node + " must be from 0 to " + (nodes - 1));
        }
        return (int) node;
    }

    /** Prints the fields whose paths contain a string. If there are too many, omits the deepest. */
    private void printNode(int node, String wanted) {
        if (debugger.node(node) == null) {
            out.println(debugger.name(node) + " is down");
            return;
        }
        if (!debugger.behaviours(node).isEmpty()) {
            out.println(debugger.name(node) + " is " + debugger.behaviours(node));
        }
        FieldTree fields = debugger.fields(node);
        List<FieldTree.Slot> all = fields.values().values().stream()
                .filter(slot -> slot.path().contains(wanted))
                .sorted(Comparator.comparing(slot -> !slot.isKey()))
                .toList();
        Set<FieldTree.Slot> shown = all.stream()
                .sorted(Comparator.comparing(
                                (FieldTree.Slot slot) -> slot.path().contains("["))
                        .thenComparing(slot -> !slot.isKey())
                        .thenComparingInt(FieldTree.Slot::depth))
                .limit(MAX_FIELDS)
                .collect(Collectors.toSet());
        all.stream().filter(shown::contains).forEach(slot -> out.println("  " + slot.path() + " = " + slot.text()));
        if (all.isEmpty()) {
            out.println(debugger.name(node) + " has no field"
                    + (wanted.isEmpty() ? "s" : " whose path contains " + wanted));
        } else if (all.size() > shown.size()) {
            out.println("  and " + (all.size() - shown.size()) + " more: 'show " + node
                    + " TEXT' selects the paths that contain TEXT");
        }
        fields.omissions().forEach(omission -> out.println("  not read: " + omission));
    }

    private void printFaults() {
        if (debugger.faults().size() == 0) {
            out.println("this run has no faults");
        }
        for (int i = 0; i < debugger.faults().size(); i++) {
            out.println("  " + i + "  " + debugger.faults().faults().get(i).text(debugger.cluster()));
        }
    }

    private void printWithout(String[] words) {
        String what = word(words, 1, "a fault or event to omit, as in: without fault 0, or: without event 120");
        long number = number(words, 2);
        if (!what.equals("fault") && !what.equals("event")) {
            throw new InvalidInputException("without=" + Suggestions.unknown(what, List.of("fault", "event")));
        }
        Futures futures;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            futures = what.equals("fault")
                    ? debugger.withoutFault((int) Math.min(Integer.MAX_VALUE, number), progress)
                    : debugger.withoutEvent(number, progress);
        }
        if (futures.partNanos() < 0) {
            out.println("nothing changes: " + futures.asItWas().end());
            return;
        }
        out.println("the runs diverge at " + DurationText.formatNanos(futures.partNanos()));
        print("original run", futures.asItWas());
        print("without " + what + " " + number, futures.instead());
    }

    private void print(String name, Futures.Future future) {
        out.println(name + ":");
        Sentence first = future.first();
        if (first != null) {
            out.println("  " + first.seconds() + "  " + first.text());
        }
        future.turns().forEach(turn -> out.println("  " + turn.seconds() + "  " + turn.text()));
        out.println("  outcome: " + future.end());
    }

    private void printHelp() {
        out.println("""
              step [N]          advance N events (default: 1)
              back [N]          go back N events (default: 1)
              event N           jump to event N
              time 1.5s         jump to the last event at or before this time
              node N            jump to the next event of node N
              end               jump to the event at which the check failed
              state             show nodes, roles, timers and in-flight messages
              filter [node N] [WORD...]
                                limit step, back and list to matching events; without arguments, remove the limit
              list [N]          list the last N matching events (default: 20)
              last-write N FIELD
                                jump to the last event that changed a field of node N, or: storage ITEM
              show N [TEXT]     show the fields of node N, or those whose path contains TEXT
              storage N         show the storage of node N, synced and unsynced
              changes           show the fields, storage and timers that this event changed, and what it sent
              faults            list the faults with their numbers
              without fault N   rerun without fault N and compare
              without event N   rerun without delivering event N and compare
              quit
            an empty line repeats the last command\
            """.stripTrailing());
    }
}
