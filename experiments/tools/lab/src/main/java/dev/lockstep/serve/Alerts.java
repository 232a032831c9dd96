package dev.lockstep.serve;

import com.google.common.base.Throwables;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.threshold.ThresholdAlert;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raises an alert for each run that fails a check or crosses a threshold, and for each change of a windowed threshold
 * during a run. Posts it to the webhook, if any. A page shows one alert for each run, with all its reasons.
 */
final class Alerts {

    private static final int MAX_RETAINED = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int OK_BELOW = 300;

    private final @Nullable URI webhook;
    private final Consumer<String> warnings;
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
    /** By job, oldest first. */
    private final SequencedMap<String, Alert> shown = new LinkedHashMap<>();

    private final AtomicLong raised = new AtomicLong();
    private final AtomicLong undelivered = new AtomicLong();

    /**
     * An alert for one job.
     *
     * @param session its id in the run database, or null if it is not recorded
     * @param recovered whether it reports that a windowed threshold is met again
     */
    record Alert(
            String at,
            String job,
            @Nullable String session,
            String scenario,
            long seed,
            List<String> reasons,
            boolean recovered) {

        /** Returns one alert with the reasons of both. A recovery does not undo the crossing before it. */
        Alert followedBy(Alert later) {
            List<String> all =
                    Stream.concat(reasons.stream(), later.reasons.stream()).toList();
            return new Alert(later.at, job, session, scenario, seed, all, recovered && later.recovered);
        }
    }

    /**
     * Creates an empty alert log.
     *
     * @param webhook the URL to which each alert is posted as JSON, or null
     * @param warnings receives a warning when delivery fails
     */
    Alerts(@Nullable URI webhook, Consumer<String> warnings) {
        this.webhook = webhook;
        this.warnings = warnings;
    }

    /** Raises the alert of a job that has failed, unless its windowed thresholds have already raised all its reasons. */
    void raise(Job.View job) {
        List<String> reasons = new ArrayList<>(job.messages());
        reasons.addAll(job.alerts());
        if (!reasons.isEmpty()) {
            raise(job, reasons, false);
        }
    }

    /** Raises an alert of a job that is running. */
    void raise(Job.View job, ThresholdAlert change) {
        raise(job, List.of(change.text()), !change.isCrossed());
    }

    /** Records an alert and posts it to the webhook asynchronously. */
    private void raise(Job.View job, List<String> reasons, boolean isRecovery) {
        Alert alert = new Alert(
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                job.id(),
                job.session(),
                job.scenario(),
                job.seed(),
                reasons,
                isRecovery);
        raised.addAndGet(isRecovery ? 0 : 1);
        synchronized (shown) {
            Alert earlier = shown.get(job.id());
            shown.putLast(job.id(), earlier == null ? alert : earlier.followedBy(alert));
            if (shown.size() > MAX_RETAINED) {
                shown.pollFirstEntry();
            }
        }
        if (webhook != null) {
            post(webhook, alert);
        }
    }

    private void post(URI address, Alert alert) {
        Map<String, Object> body = new LinkedHashMap<>();
        // chat services display this field
        body.put(
                "text",
                ChatText.encode(
                        alert.scenario() + ", seed " + alert.seed() + ": " + String.join("; ", alert.reasons())));
        body.put("alert", alert);
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(LockstepMapper.json().write(body)))
                .build();
        // fire and forget: the handler reports any failure
        CompletableFuture<?> ignored = client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .handle((response, problem) -> {
                    if (problem != null || response.statusCode() >= OK_BELOW) {
                        undelivered.incrementAndGet();
                        warnings.accept("the webhook " + address.getHost() + " did not receive an alert: "
                                + (problem == null ? "HTTP status " + response.statusCode() : reason(problem)));
                    }
                    return null;
                });
    }

    private static String reason(Throwable problem) {
        Throwable cause = Throwables.getRootCause(problem);
        return cause.getMessage() == null ? "it cannot be reached" : cause.getMessage();
    }

    /** Returns the alerts of the most recent runs that are not dismissed, newest first. */
    List<Alert> newest() {
        synchronized (shown) {
            return List.copyOf(shown.sequencedValues().reversed());
        }
    }

    /** Removes the alert of a job from the page, until the job raises another. */
    void dismiss(String job) {
        synchronized (shown) {
            shown.remove(job);
        }
    }

    long raised() {
        return raised.get();
    }

    long undelivered() {
        return undelivered.get();
    }
}
