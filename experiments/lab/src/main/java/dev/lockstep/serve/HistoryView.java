package dev.lockstep.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.SessionList;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.history.report.StoredMetrics;
import dev.lockstep.history.report.StoredRunPage;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Page;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.report.RunPage;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.migration.MissingCollections;
import dev.lockstep.store.migration.StoredVerdicts;
import dev.lockstep.study.real.RealPage;
import dev.lockstep.threshold.Thresholds;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The web UI's queries of the run database. The database is opened for each query, so that other processes can use it
 * in between.
 */
final class HistoryView {

    private static final int MAX_SESSIONS = 500;
    private static final int MAX_RUNS = 500;
    private static final int MAX_SETTINGS = 2_000;
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);
    private static final int UNAVAILABLE = 503;
    private static final int NOT_FOUND = 404;

    private final @Nullable HistoryFiles files;

    HistoryView(@Nullable HistoryFiles files) {
        this.files = files;
    }

    /** Returns the most recent sessions, with the median latency of those that have a p99. */
    JsonNode sessions() {
        if (files == null) {
            return withMedians(new SessionList(List.of()), Map.of());
        }
        return withStore(store -> {
            List<SessionRow> sessions = store.sessions(HistoryFilter.ALL, MAX_SESSIONS);
            return withMedians(store.list(sessions), store.medians(sessions));
        });
    }

    private static JsonNode withMedians(SessionList list, Map<String, Number> medians) {
        ObjectNode response = (ObjectNode) LockstepMapper.json().toTree(list);
        ObjectNode byId = response.putObject("medians");
        medians.forEach((id, median) -> byId.putObject(id)
                .put("millis", median.doubleValue())
                .put("isLowerBound", median instanceof LowerBound));
        return response;
    }

    /**
     * Returns a session with its configurations and its first runs. A non-null {@code setting} limits the runs to that
     * configuration.
     */
    Map<String, Object> session(String id, @Nullable String setting) {
        return withStore(store -> {
            SessionRow session = store.session(id);
            Map<String, Object> response = new LinkedHashMap<>();
            response.put("session", session);
            SessionList list = store.list(List.of(session));
            response.put("verdict", list.verdictOf(session));
            response.put("invalidTimings", list.invalidTimings());
            response.put("settings", store.settings(session, MAX_SETTINGS));
            List<RunRow> runs =
                    setting == null ? store.runs(session, MAX_RUNS) : store.runs(session, setting, MAX_RUNS);
            response.put("runs", runs);
            response.put("thresholds", store.thresholds(session, runs));
            return response;
        });
    }

    /** Returns a run's metrics and its throughput over time. */
    Map<String, Object> run(String id) {
        StoredRunResult stored = stored(id);
        Map<String, Object> response = new LinkedHashMap<>();
        response.put("run", stored.run());
        response.put("succeededPerSecond", stored.result().path("succeededPerSecond"));
        response.put("latency", stored.result().path("latency"));
        response.put("scenario", stored.scenario());
        response.put("labels", StoredMetrics.labels(stored));
        response.put("headlines", StoredMetrics.headlines(stored));
        response.put("spreadsItems", MetricRegistry.ofStored(stored.scenario()).spreadsItems());
        response.put("values", StoredMetrics.values(stored));
        response.put("thresholds", stored.thresholds());
        return response;
    }

    /** Returns the report page for a simulated or real-thread run. */
    Page report(String id) {
        StoredRunResult stored = stored(id);
        RunRow run = stored.run();
        try {
            SessionList list =
                    withStore(store -> store.list(List.of(store.session(id.substring(0, id.lastIndexOf('/'))))));
            SessionRow session = list.sessions().get(0);
            return StoredRunPage.of(
                    stored,
                    session,
                    list.verdictOf(session),
                    scenario -> run.clock().equals("virtual")
                            ? RunPage.of(
                                    scenario, bind(stored.result(), RunResult.class, scenario), Thresholds.none(), "")
                            : RealPage.ofStored(scenario, bind(stored.result(), RealResult.class, scenario), ""));
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(
                    NOT_FOUND, "run=" + id + " cannot be shown by this version: " + e.getMessage());
        }
    }

    /**
     * Binds a stored result. Missing collections, which an older version lacked or the database omitted for size,
     * become empty.
     */
    private static <R extends Record> R bind(JsonNode result, Class<R> type, Scenario scenario) {
        ObjectNode whole = result.deepCopy();
        MissingCollections.addTo(whole, type);
        StoredVerdicts.typeResult(whole, Expectations.of(scenario.checks()));
        Class<?> actions = Protocols.named(scenario.protocol()).actions();
        return LockstepMapper.json().bind(whole, type, AdministrativeAction.class, actions);
    }

    private StoredRunResult stored(String id) {
        return withStore(store -> store.run(id))
                .orElseThrow(() -> new HttpStatusException(NOT_FOUND, "run=" + id + " is unknown"));
    }

    /** Opens the database and runs one query. Synchronized, because only one thread of one process may have it open. */
    private synchronized <T> T withStore(Function<HistoryStore, T> query) {
        if (files == null) {
            throw new HttpStatusException(NOT_FOUND, "the run database is disabled");
        }
        HistoryStore opened;
        try {
            opened = HistoryStore.open(files, LOCK_TIMEOUT, message -> {});
        } catch (InvalidInputException e) {
            throw new HttpStatusException(UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        try (HistoryStore store = opened) {
            return query.apply(store);
        } catch (InvalidInputException e) {
            throw new HttpStatusException(NOT_FOUND, String.valueOf(e.getMessage()));
        }
    }
}
