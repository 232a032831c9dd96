package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The hooks that a simulation leaves in the JVM change nothing for the code around it. */
@Isolated
@SuppressWarnings("JavaUtilDate") // the old classes read the default zone inside the JDK
class HostJvmTest {
    static final class UsesItsOwn extends Script {
        @Override
        void run() throws Exception {
            say(TimeZone.getDefault().getID());
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            say(new java.sql.Timestamp(0));
            Path file = Files.writeString(Path.of("/own.xml"), "<a/>");
            say(javax.xml.parsers.DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toUri().toString())
                    .getDocumentElement()
                    .getTagName());
            say(InetAddress.getByName("localhost").isLoopbackAddress());
        }
    }

    @Test
    void theHostKeepsItsZoneItsFilesAndItsNames(@TempDir Path directory) throws Exception {
        Path jar = directory.resolve("a b.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("folder/entry"));
            out.write(7);
        }
        TimeZone original = TimeZone.getDefault();
        try {
            for (String zone : List.of("America/New_York", "Australia/Lord_Howe")) {
                TimeZone.setDefault(TimeZone.getTimeZone(zone));
                List<Object> before = observe(jar);

                assertThat(Stage.run(UsesItsOwn.class).said)
                        .containsExactly("UTC", "1970-01-01 09:00:00.0", "a", "true");
                assertThat(observe(jar)).isEqualTo(before);
            }
        } finally {
            TimeZone.setDefault(original);
        }
    }

    private static List<Object> observe(Path jar) throws Exception {
        URL file = jar.toUri().toURL();
        URL entry = URI.create("jar:" + file + "!/folder/entry").toURL();
        JarURLConnection connection = (JarURLConnection) entry.openConnection();
        connection.setUseCaches(false);
        Calendar calendar = Calendar.getInstance(Locale.US);
        calendar.setTimeInMillis(1_720_000_000_000L);
        try (InputStream inJar = connection.getInputStream();
                InputStream whole = file.openStream();
                URLClassLoader loader = new URLClassLoader(new URL[] {file}, null)) {
            return List.of(
                    TimeZone.getDefault(),
                    TimeZone.getDefault().getClass(),
                    ZoneId.systemDefault(),
                    calendar,
                    calendar.getTimeZone().toZoneId(),
                    new Date(1_720_000_000_000L).toString(),
                    new SimpleDateFormat("HH:mm zzzz", Locale.US).format(new Date(0)),
                    java.sql.Timestamp.valueOf("2024-11-03 01:30:00").getTime(),
                    inJar.read(),
                    whole.readAllBytes().length,
                    entry.toString(),
                    entry.hashCode(),
                    String.valueOf(loader.getResource("folder/entry")),
                    List.of(InetAddress.getAllByName("localhost")));
        }
    }
}
