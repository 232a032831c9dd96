package dev.lockstep.cli.failure;

import dev.lockstep.data.ClassFiles;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.server.ServerOptions;
import dev.lockstep.server.ServerProtocol;
import dev.lockstep.threads.loader.GapScanner;
import dev.lockstep.threads.loader.GapScanner.Place;
import dev.lockstep.threads.loader.LoadSettings;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The part of the output of {@code lockstep doctor} that lists what a guest's class path may need and not get. */
final class LikelyGaps {
    private static final int MAX_KINDS = 8;
    private static final int MAX_JARS = 3;

    private final Set<Place> places = new LinkedHashSet<>();
    private final Set<String> unreadable = new LinkedHashSet<>();
    private int classes;

    private record Guest(List<Path> jars, LoadSettings settings) {}

    private LikelyGaps() {}

    /**
     * Scans the class path of each version of a whole server, or else the code of the protocol.
     *
     * @param added the jars and directories with third-party classes
     */
    static LikelyGaps of(Scenario scenario, List<Path> added) {
        Set<Guest> guests = new LinkedHashSet<>();
        for (Deployment<?> deployment : ReplicaSettings.allDeployments(scenario)) {
            List<Path> jars = new ArrayList<>();
            LoadSettings settings = LoadSettings.DEFAULTS;
            if (deployment.options() instanceof ServerOptions server) {
                new ServerProtocol().classPathOf(server).forEach(jar -> jars.add(Path.of(jar)));
                settings = server.jvmOptionsOf(0, scenario.nodes()).loadSettings();
            }
            jars.addAll(added);
            // a manifest may name jars that are not there
            List<Path> present = ClassFiles.withManifestClassPath(jars).stream()
                    .filter(Files::exists)
                    .toList();
            guests.add(new Guest(present, settings));
        }
        LikelyGaps gaps = new LikelyGaps();
        for (Guest guest : guests) {
            GapScanner.Result result =
                    GapScanner.scan(guest.jars, Thread.currentThread().getContextClassLoader(), guest.settings);
            gaps.places.addAll(result.places());
            gaps.unreadable.addAll(result.unreadable());
            gaps.classes = Math.max(gaps.classes, result.classes());
        }
        return gaps;
    }

    /**
     * Prints the gaps, unless there was nothing to scan.
     *
     * @param loaded the names of the classes that the run has loaded
     * @param all whether to list every place
     */
    void print(PrintStream out, Set<String> loaded, boolean all) {
        if (classes == 0 && unreadable.isEmpty()) {
            return;
        }
        out.println();
        out.println(String.format(
                Locale.ROOT,
                places.isEmpty()
                        ? "No likely gap in the guest's %,d classes. The scan misses most reflection, and calls that are rejected only at run time."
                        : "Likely gaps in the guest's %,d classes. This code may never run, or may have a fallback, and the list may be incomplete.",
                classes));
        Map<Boolean, List<Place>> byUse =
                places.stream().collect(Collectors.partitioningBy(place -> loaded.contains(place.className())));
        printKinds(out, "In classes that the run loaded:", byUse.getOrDefault(true, List.of()), true, all);
        printKinds(out, "In classes that it did not load:", byUse.getOrDefault(false, List.of()), false, all);
        if (!unreadable.isEmpty()) {
            out.println("Not examined, because they cannot be read: " + some(List.copyOf(unreadable)));
        }
        if (!places.isEmpty() && !all) {
            out.println("--all lists every place.");
        }
        out.println();
    }

    private static void printKinds(
            PrintStream out, String heading, List<Place> places, boolean areLoaded, boolean all) {
        if (places.isEmpty()) {
            return;
        }
        out.println(heading);
        List<List<Place>> kinds = places.stream()
                .collect(Collectors.groupingBy(Place::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(kind -> -kind.size()))
                .toList();
        int shown = all || areLoaded ? kinds.size() : Math.min(kinds.size(), MAX_KINDS);
        for (List<Place> kind : kinds.subList(0, shown)) {
            out.println(String.format(
                    Locale.ROOT,
                    "  %s: %,d %s in %s",
                    title(kind.get(0).kind()),
                    kind.size(),
                    kind.size() == 1 ? "place" : "places",
                    some(kind.stream().map(Place::jar).distinct().toList())));
            kind.stream().limit(all ? kind.size() : 1).forEach(place -> out.println("      " + describe(place)));
        }
        if (shown < kinds.size()) {
            out.println("  and " + NumberFormats.counted(kinds.size() - shown, "more kind"));
        }
    }

    private static String title(String kind) {
        return kind.startsWith("--") ? "needs " + kind + " in jvmOptions" : kind.replaceFirst("^it ", "");
    }

    private static String describe(Place place) {
        return place.className() + "." + place.method() + (place.target().isEmpty() ? "" : " uses " + place.target());
    }

    private static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_JARS)))
                + (names.size() > MAX_JARS ? " and " + (names.size() - MAX_JARS) + " more" : "");
    }
}
