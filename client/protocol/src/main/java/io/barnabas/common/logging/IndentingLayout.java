package io.barnabas.common.logging;

import java.util.Collections;
import java.util.Enumeration;
import java.util.function.UnaryOperator;
import org.apache.log4j.Appender;
import org.apache.log4j.DefaultThrowableRenderer;
import org.apache.log4j.Layout;
import org.apache.log4j.Level;
import org.apache.log4j.LogManager;
import org.apache.log4j.spi.AppenderAttachable;
import org.apache.log4j.spi.Filter;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.log4j.spi.ThrowableRendererSupport;

/** Passes each message through a function that indents its lines, before the operator's layout formats it. */
final class IndentingLayout extends Layout {
    /** Drops the debug output of the client of S3, which has session tokens and records. An admin request can change any level. */
    private static final class SecretsFilter extends Filter {
        @Override
        public int decide(LoggingEvent event) {
            String name = event.getLoggerName();
            boolean isOfS3 = name.startsWith("org.apache.hc.") || name.startsWith("software.amazon.awssdk.");
            return isOfS3 && !event.getLevel().isGreaterOrEqual(Level.INFO) ? DENY : NEUTRAL;
        }
    }

    private final Layout layout;
    private final UnaryOperator<String> indent;

    private IndentingLayout(Layout layout, UnaryOperator<String> indent) {
        this.indent = indent;
        this.layout = layout;
    }

    /** Changes the appenders of the present configuration, and the rendering of stack traces. */
    static void install(UnaryOperator<String> indent) {
        wrap(LogManager.getRootLogger(), indent);
        Enumeration<?> loggers = LogManager.getCurrentLoggers();
        Collections.list(loggers).forEach(logger -> wrap((AppenderAttachable) logger, indent));
        if (LogManager.getLoggerRepository() instanceof ThrowableRendererSupport repository) {
            repository.setThrowableRenderer(thrown -> stackTrace(thrown, indent));
        }
    }

    static void dropAll() {
        LogManager.getLoggerRepository().setThreshold(Level.OFF);
    }

    /** The usual stack trace, with the later lines of each exception's message indented. */
    private static String[] stackTrace(Throwable thrown, UnaryOperator<String> indent) {
        String[] lines = DefaultThrowableRenderer.render(thrown);
        for (int i = 0; i < lines.length; i++) {
            boolean isUsual = i == 0 || lines[i].startsWith("\t") || lines[i].startsWith("Caused by: ");
            lines[i] = (isUsual ? "" : "\t") + indent.apply(lines[i]);
        }
        return lines;
    }

    private static void wrap(AppenderAttachable parent, UnaryOperator<String> indent) {
        Enumeration<?> appenders = parent.getAllAppenders();
        while (appenders != null && appenders.hasMoreElements()) {
            Appender appender = (Appender) appenders.nextElement();
            if (appender instanceof AppenderAttachable nested) {
                wrap(nested, indent);
            }
            if (appender.getLayout() != null && !(appender.getLayout() instanceof IndentingLayout)) {
                appender.addFilter(new SecretsFilter());
                appender.setLayout(new IndentingLayout(appender.getLayout(), indent));
            }
        }
    }

    @Override
    public String format(LoggingEvent event) {
        String message = event.getRenderedMessage();
        String indented = message == null ? null : indent.apply(message);
        if (indented == null || indented.equals(message)) {
            return layout.format(event);
        }
        return layout.format(new LoggingEvent(
                event.getFQNOfLoggerClass(),
                event.getLogger(),
                event.getTimeStamp(),
                event.getLevel(),
                indented,
                event.getThreadName(),
                event.getThrowableInformation(),
                event.getNDC(),
                event.getLocationInformation(),
                event.getProperties()));
    }

    @Override
    public boolean ignoresThrowable() {
        return layout.ignoresThrowable();
    }

    @Override
    public String getContentType() {
        return layout.getContentType();
    }

    @Override
    public String getHeader() {
        return layout.getHeader();
    }

    @Override
    public String getFooter() {
        return layout.getFooter();
    }

    @Override
    public void activateOptions() {
        layout.activateOptions();
    }
}
