package org.example.guests.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import javax.management.MBeanServerDelegate;
import javax.security.sasl.Sasl;

/** Values that JDK code would take from the machine. */
public final class SettingsObservations {
    private SettingsObservations() {}

    public static Object saslNonces() throws Exception {
        List<String> challenges = new ArrayList<>();
        for (String mechanism : List.of("DIGEST-MD5", "CRAM-MD5")) {
            challenges.add(new String(
                    Sasl.createSaslServer(mechanism, "test", "host", null, SettingsPrograms::answer)
                            .evaluateResponse(new byte[0]),
                    UTF_8));
        }
        return challenges;
    }

    public static Object idOfAnMBeanServer() {
        return new MBeanServerDelegate().getMBeanServerId();
    }
}
