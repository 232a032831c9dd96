package dev.lockstep.spark;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.RunPlaces;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Masters of Spark: standalone ones, and Spark within this process. */
public final class SparkPlaces implements RunPlaces {

    private static final Pattern STANDALONE = Pattern.compile("([^:/,]+):(\\d{1,5})");
    private static final String SCHEME = "spark://";
    private static final int PATIENCE_MILLIS = 5_000;

    /** For {@link java.util.ServiceLoader}. */
    public SparkPlaces() {}

    @Override
    public boolean know(String address) {
        return address.startsWith(SCHEME) || address.matches("local(\\[(\\*|\\d{1,4})])?");
    }

    @Override
    public RunPlace open(String address, List<Path> added) {
        SparkInstallation spark = SparkInstallation.find(System.getenv("SPARK_HOME"));
        if (address.startsWith(SCHEME)) {
            // Spark itself tries for a minute, and then ends the process
            requireAnswer(address);
        }
        return new SparkPlace(spark, address, added);
    }

    /** Of several masters, of which all but one stand by, one must answer. */
    private static void requireAnswer(String address) {
        String reason = "";
        for (String master : address.substring(SCHEME.length()).split(",", -1)) {
            Matcher parts = STANDALONE.matcher(master);
            if (!parts.matches()) {
                throw new InvalidInputException("--on " + address + " must have the form spark://HOST:PORT");
            }
            try (Socket socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))), PATIENCE_MILLIS);
                return;
            } catch (IOException | IllegalArgumentException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        throw new InvalidInputException("--on " + address + " must be a reachable Spark master: " + reason);
    }
}
