package dev.lockstep.preset;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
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
        Matcher image = IMAGE_VERSION.matcher(settings.text(EtcdForms.IMAGE).orElse(""));
        if (image.find() && !image.group(1).equals(version.number())) {
            notes.add("the image is etcd " + image.group(1) + ", but the preset models " + version.number());
        }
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

    private static List<String> defaultsOf(String launcher) {
        return switch (launcher) {
            case "k3s" -> List.of("heartbeat-interval=500", "election-timeout=5000", "snapshot-count=10000");
            case "kubeadm" -> List.of("snapshot-count=10000");
            default -> List.of();
        };
    }
}
