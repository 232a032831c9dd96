package dev.lockstep.server.child;

import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.jdk.Logging;
import java.util.Arrays;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/** Reports the console and {@code java.util.logging} to Lockstep, with the same texts as in a simulation. */
final class ChildLog extends Handler implements Logging.Sink {
    private final Parent parent;

    ChildLog(Parent parent) {
        this.parent = parent;
        setFormatter(new SimpleFormatter());
    }

    void install() {
        System.setOut(Logging.stream(LogLine.Level.INFO, "stdout", this));
        System.setErr(Logging.stream(LogLine.Level.WARN, "stderr", this));
        Logger root = Logger.getLogger("");
        Arrays.stream(root.getHandlers()).forEach(root::removeHandler);
        root.addHandler(this);
    }

    @Override
    public void log(LogLine.Level level, String logger, String message, @Nullable Throwable thrown) {
        if (thrown != null) {
            parent.emit(FailedCode.logged(Thread.currentThread().getName(), thrown));
        }
        parent.emit(new LogLine(level, logger, Thread.currentThread().getName(), Logging.text(level, message, thrown)));
    }

    @Override
    public void publish(LogRecord line) {
        int level = line.getLevel().intValue();
        if (level >= Level.INFO.intValue()) {
            LogLine.Level lower = level >= Level.WARNING.intValue() ? LogLine.Level.WARN : LogLine.Level.INFO;
            log(
                    level >= Level.SEVERE.intValue() ? LogLine.Level.ERROR : lower,
                    String.valueOf(line.getLoggerName()),
                    String.valueOf(getFormatter().formatMessage(line)),
                    line.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
