package dev.lockstep.preset;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the signs that the real cluster runs with other settings than the given ones. */
final class EtcdNotes {

    private static final Pattern IMAGE_VERSION = Pattern.compile("etcd[^/:]*:v?(\\d+\\.\\d+)");

    private EtcdNotes() {}

    static List<String> of(Settings settings, EtcdVersion version) {
        List<String> notes = new ArrayList<>();
        for (String reference : EtcdForms.REFERENCES) {
            if (settings.has(reference)) {
                notes.add("the settings in " + reference + " were not read: give its contents as settings");
            }
        }
        settings.text(EtcdForms.IMAGE)
                .flatMap(EtcdNotes::imageVersion)
                .filter(number -> !number.equals(version.number()))
                .ifPresent(number ->
                        notes.add("the image is etcd " + number + ", but the preset models " + version.number()));
        String launcher = settings.text(EtcdForms.LAUNCHER).orElse("");
        List<String> missing = defaultsOf(launcher).stream()
                .filter(setting -> !settings.has(setting.substring(0, setting.indexOf('='))))
                .toList();
        if (!missing.isEmpty()) {
            notes.add(launcher + " also sets " + String.join(", ", missing)
                    + "; this run uses etcd's defaults unless you add that");
        }
        return notes;
    }

    /** Returns the minor version in the name of an image, such as {@code 3.5}. */
    static Optional<String> imageVersion(String image) {
        return IMAGE_VERSION.matcher(image).results().findFirst().map(match -> match.group(1));
    }

    private static List<String> defaultsOf(String launcher) {
        return switch (launcher) {
            case "k3s" -> List.of("heartbeat-interval=500", "election-timeout=5000", "snapshot-count=10000");
            case "kubeadm" -> List.of("snapshot-count=10000");
            default -> List.of();
        };
    }
}
