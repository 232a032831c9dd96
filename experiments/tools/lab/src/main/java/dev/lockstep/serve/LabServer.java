package dev.lockstep.serve;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.io.Resources;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.data.FileConfinement;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.scenario.settings.ScenarioSchema;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.views.page.PageFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;

/** The HTTP server of the web UI. It serves the page, and a JSON API to browse, start and monitor runs. */
public final class LabServer implements AutoCloseable {

    private static final String HTML_POLICY = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
            + " connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final int THREADS = 8;
    private static final int NOT_FOUND = 404;
    private static final int WRONG_METHOD = 405;
    private static final int INVALID = 422;
    private static final int DEFECT = 500;
    private static final int UNAVAILABLE = 503;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, task -> {
        Thread thread = new Thread(task, "page");
        thread.setDaemon(true);
        return thread;
    });
    private final AccessToken token;
    private final RequestGuard guard;
    private final Consumer<String> warnings;
    private final HistoryView history;
    private final Alerts alerts;
    private final Jobs jobs;
    private final boolean hasPlugIns;
    private final Supplier<FieldChoices> choices = Suppliers.memoize(this::fieldChoices);

    /**
     * The server's configuration.
     *
     * @param address the local host name or IP address to listen on
     * @param port the port, or 0 for any free port
     * @param history the run database to show and to record new runs in, or null for none
     * @param workers the maximum number of concurrent runs
     * @param webhook the URL that is notified of failed checks and crossed thresholds, or null
     */
    public record Settings(
            String address,
            int port,
            @Nullable HistoryFiles history,
            int workers,
            @Nullable URI webhook) {}

    /**
     * Starts a server for the plug-ins of the context class loader.
     *
     * @param plugInArguments the arguments that load them, which become part of each recorded command
     * @param environment may set the token, which is otherwise random
     * @param warnings receives warnings about errors that no response reports
     * @throws InvalidInputException if the address cannot be bound
     */
    public LabServer(
            Settings settings,
            List<String> plugInArguments,
            Map<String, String> environment,
            Consumer<String> warnings) {
        this.token = new AccessToken(environment.get(AccessToken.VARIABLE));
        this.hasPlugIns = !plugInArguments.isEmpty();
        this.warnings = warnings;
        this.guard = new RequestGuard(settings.address());
        this.server = listen(settings);
        this.history = new HistoryView(settings.history());
        this.alerts = new Alerts(settings.webhook(), warnings);
        this.jobs = new Jobs(settings.history(), settings.workers(), plugInArguments, alerts, warnings);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    private static HttpServer listen(Settings settings) {
        String place = settings.address() + ":" + settings.port();
        try {
            InetAddress address = InetAddress.getByName(settings.address());
            return HttpServer.create(new InetSocketAddress(address, settings.port()), 0);
        } catch (BindException e) {
            throw new InvalidInputException(
                    "port=" + settings.port() + " must be free, but " + place + " cannot be bound: " + e.getMessage()
                            + "; choose another with --port",
                    e);
        } catch (IOException e) {
            throw new InvalidInputException("address=" + settings.address() + " must be a local address: " + e, e);
        }
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns the token that every request must have. */
    public String token() {
        return token.secret();
    }

    @Override
    public void close() {
        jobs.close();
        server.stop(0);
        threads.shutdown();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response;
            try {
                response = token.isIn(exchange) ? response(exchange) : AccessToken.refusal(exchange);
            } catch (HttpStatusException e) {
                response = e.response();
            } catch (InvalidInputException e) {
                response = Response.error(INVALID, String.valueOf(e.getMessage()));
            } catch (OutOfMemoryError e) {
                response =
                        Response.error(UNAVAILABLE, HeapLimit.exhausted("a running job, or the size of this request"));
            } catch (RuntimeException e) {
                warnings.accept(exchange.getRequestURI().getPath() + " failed: " + e);
                response = Response.error(DEFECT, "internal error in Lockstep: " + e);
            }
            send(exchange, response);
        }
    }

    private static void send(HttpExchange exchange, Response response) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", response.type());
        headers.set("Content-Security-Policy", response.policy());
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        boolean hasBody = !exchange.getRequestMethod().equals("HEAD") && response.body().length > 0;
        exchange.sendResponseHeaders(response.status(), hasBody ? response.body().length : -1);
        if (hasBody) {
            exchange.getResponseBody().write(response.body());
        }
    }

    private Response response(HttpExchange exchange) throws IOException {
        guard.check(exchange);
        String path = exchange.getRequestURI().getPath();
        Map<String, String> query = query(exchange.getRequestURI().getRawQuery());
        boolean isPost = exchange.getRequestMethod().equals("POST");
        return switch (path) {
            case "/api/check", "/api/start", "/api/stop", "/api/dismiss" -> {
                if (!isPost) {
                    throw new HttpStatusException(WRONG_METHOD, path + " accepts only POST");
                }
                yield handlePost(path, RequestGuard.body(exchange));
            }
            default -> {
                if (isPost) {
                    throw new HttpStatusException(WRONG_METHOD, path + " accepts only GET");
                }
                yield handleGet(path, query);
            }
        };
    }

    /** Handles a read-only request. */
    private Response handleGet(String path, Map<String, String> query) {
        return switch (path) {
            case "/" -> Response.page(200, resource("index.html").replace("TOKEN", token()), HTML_POLICY);
            case "/lab.js" -> Response.text("text/javascript; charset=utf-8", resource("lab.js"));
            case "/lab.css" -> Response.text("text/css; charset=utf-8", PageFile.style() + resource("lab.css"));
            case "/echarts.js" -> Response.text("text/javascript; charset=utf-8", PageFile.chartScript());
            case "/metrics" -> Response.text(PrometheusText.TYPE, Metrics.of(jobs, alerts));
            case "/report" -> new ReportPages(jobs, history).of(query);
            case "/api/about" -> Response.json(Map.of("version", LockstepVersion.current()));
            case "/api/sessions" -> Response.json(history.sessions());
            case "/api/session" ->
                Response.json(history.runs(
                        required(query, "id"),
                        number(query.getOrDefault("from", "0")),
                        query.containsKey("notPassed")));
            case "/api/scenarios" -> Response.json(Map.of("scenarios", ScenarioForm.scenarios(hasPlugIns)));
            case "/api/fields" ->
                Response.json(ScenarioForm.fields(required(query, "scenario"), query.get("protocol"), choices.get()));
            case "/api/alerts" -> Response.json(Map.of("alerts", alerts.newest()));
            case "/api/jobs" ->
                Response.json(Map.of(
                        "jobs",
                        jobs.all().stream()
                                .map(job -> job.view(Integer.MAX_VALUE))
                                .toList()));
            case "/api/job" -> Response.json(job(required(query, "id")).view(number(query.getOrDefault("from", "0"))));
            default -> throw new HttpStatusException(NOT_FOUND, "not found: " + path);
        };
    }

    private Response handlePost(String path, String body) {
        if (path.equals("/api/dismiss")) {
            alerts.dismiss(JsonNodes.text(LockstepMapper.json().readTree(body).path("id")));
            return Response.json(Map.of("alerts", alerts.newest()));
        } else if (path.equals("/api/stop")) {
            Job job = job(JsonNodes.text(LockstepMapper.json().readTree(body).path("id")));
            job.stop();
            return Response.json(job.view(Integer.MAX_VALUE));
        }
        ScenarioForm.RunRequest request = LockstepMapper.json().read(body, ScenarioForm.RunRequest.class);
        ScenarioForm.Checked checked = FileConfinement.call(Jobs.DIRECTORY, () -> ScenarioForm.check(request));
        if (path.equals("/api/check")) {
            return Response.json(
                    Map.of("mistakes", checked.mistakes(), "values", checked.values(), "remarks", checked.remarks()));
        }
        if (!checked.mistakes().isEmpty() || checked.scenario() == null) {
            return Response.json(INVALID, Map.of("mistakes", checked.mistakes()));
        }
        return Response.json(jobs.start(checked.scenario(), checked).view(0));
    }

    private FieldChoices fieldChoices() {
        try {
            return new FieldChoices(ScenarioSchema.create());
        } catch (RuntimeException e) {
            // a plug-in's options may have a type that the schema cannot describe
            warnings.accept("the form has only text fields, because the scenario schema cannot be derived: " + e);
            return new FieldChoices(JsonNodeFactory.instance.objectNode());
        }
    }

    private Job job(String id) {
        return jobs.find(id).orElseThrow(() -> new HttpStatusException(NOT_FOUND, "run=" + id + " is not in progress"));
    }

    static String required(Map<String, String> query, String name) {
        String value = query.get(name);
        if (value == null || value.isBlank()) {
            throw new HttpStatusException(INVALID, name + " is missing");
        }
        return value;
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new HttpStatusException(INVALID, "from=" + text + " must be an integer");
        }
    }

    private static Map<String, String> query(@Nullable String raw) {
        Map<String, String> query = new LinkedHashMap<>();
        if (raw != null) {
            for (String part : Splitter.on('&').omitEmptyStrings().split(raw)) {
                int equals = part.indexOf('=');
                if (equals > 0) {
                    query.put(part.substring(0, equals), decoded(part.substring(equals + 1)));
                }
            }
        }
        return query;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(INVALID, "the query must be URL-encoded");
        }
    }

    /** Loads a static resource. The name never comes from a request. */
    private static String resource(String name) {
        try {
            return Resources.toString(Resources.getResource(LabServer.class, name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
