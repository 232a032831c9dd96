package dev.lockstep.report.setup;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.page.TextWriter;
import dev.lockstep.recording.Machine;
import dev.lockstep.store.LockstepVersion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The provenance of results: when they were measured, on which machine, and by which build. */
@Internal
public final class Origin {

    private Origin() {}

    /** Returns the date, machine, JDK and Lockstep version, which includes the commit. */
    public static Map<String, String> fields() {
        Machine machine = Machine.current();
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        fields.put(
                "machine",
                machine.host() + ", " + machine.system() + ", " + machine.architecture() + ", " + machine.processors()
                        + (machine.processors() == 1 ? " processor" : " processors"));
        fields.put("jdk", machine.jvm());
        fields.put("lockstep", LockstepVersion.current());
        return fields;
    }

    /** Returns one line per field. */
    public static List<String> lines() {
        return TextWriter.lines(new Facts(facts()));
    }

    private static List<Fact> facts() {
        return fields().entrySet().stream()
                .map(field -> new Fact(field.getKey(), field.getValue()))
                .toList();
    }

    /** Returns the page with a provenance section appended. */
    public static Page on(Page page, Collection<Integer> runtimeRevisions) {
        List<Fact> facts = new ArrayList<>(facts());
        if (!runtimeRevisions.isEmpty()) {
            facts.add(revision(runtimeRevisions));
        }
        List<Section> sections = new ArrayList<>(page.sections());
        sections.add(Section.of("Environment", new Facts(facts)));
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Returns the line that names the runtime revisions of a result. */
    public static Fact revision(Collection<Integer> runtimeRevisions) {
        return new Fact(
                "runtime",
                runtimeRevisions.stream()
                        .distinct()
                        .sorted()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" and ", "revision ", "")));
    }
}
