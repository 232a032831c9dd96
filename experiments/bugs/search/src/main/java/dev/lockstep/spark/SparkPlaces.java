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

/** The provider for Spark addresses: standalone masters and in-process local mode. */
public final class SparkPlaces implements RunPlaces {

    private static final Pattern STANDALONE = Pattern.compile("([^:/,]+):(\\d{1,5})");
    private static final String SCHEME = "spark://";
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public SparkPlaces() {}

    @Override
    public boolean know(String address) {
        return address.startsWith(SCHEME) || address.matches("local(\\[(\\*|\\d{1,4})])?");
    }

    @Override
    public RunPlace open(String address, List<Path> added) {
        SparkInstallation spark = SparkInstallation.find(System.getenv("SPARK_HOME"));
        if (address.startsWith(SCHEME)) {
            // Fail fast: Spark would retry for a minute and then exit the process.
            requireReachable(address);
        }
        return new SparkPlace(spark, address, added);
    }

    /** Checks that at least one of the listed masters accepts a connection. The others may be standbys. */
    private static void requireReachable(String address) {
        String reason = "";
        for (String master : address.substring(SCHEME.length()).split(",", -1)) {
            Matcher parts = STANDALONE.matcher(master);
            if (!parts.matches()) {
                throw new InvalidInputException("--on " + address + " must have the form spark://HOST:PORT");
            }
            try (Socket socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))),
                        CONNECT_TIMEOUT_MILLIS);
                return;
            } catch (IOException | IllegalArgumentException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        throw new InvalidInputException("--on " + address + " must be a reachable Spark master: " + reason);
    }
}
