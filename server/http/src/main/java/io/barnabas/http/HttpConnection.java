package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client's connection: one request after the other, each with a time limit. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    private static final long FIRST_REQUEST_MS = 10_000;
    /** The idle time-out between requests. It exceeds the two minutes that Prometheus waits at most between two scrapes. */
    private static final long NEXT_REQUEST_MS = 150_000;

    private static final long RESPONSE_MS = 60_000;
    /**
     * The delay before closing a connection whose content was too large. A client that still sends when its connection is closed does not
     * get the response.
     */
    private static final long REST_OF_CONTENT_MS = 2_000;

    private final Site site;
    private final Connections connections;
    private ScheduledFuture<?> limit;
    private boolean responding;

    HttpConnection(Site site, Connections connections) {
        this.site = site;
        this.connections = connections;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        connections.onOpen(context.channel());
        closeAfter(FIRST_REQUEST_MS, context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        connections.onClosed(context.channel());
        limit.cancel(false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause.getCause() instanceof NotSslRecordException) {
            // Netty's message has the whole request in hex, including its password or token.
            LOG.debug(
                    "Closing the HTTP connection of {}, because it does not use TLS",
                    context.channel().remoteAddress());
        } else {
            LOG.debug("Closing the HTTP connection of {}", context.channel().remoteAddress(), cause);
        }
        context.close();
    }

    private void closeAfter(long ms, ChannelHandlerContext context) {
        if (limit != null) {
            limit.cancel(false);
        }
        limit = context.executor().schedule(() -> context.close(), ms, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        if (responding) {
            // No client in use sends a request before it has the response to the last one.
            context.close();
            return;
        }
        responding = true;
        connections.onRequest(context.channel());
        closeAfter(RESPONSE_MS, context);
        if (message.decoderResult().cause() instanceof TooLongHttpContentException tooLong) {
            new ResponseWriter(
                            context, site, connections, message, keepAlive -> closeAfter(REST_OF_CONTENT_MS, context))
                    .write(site.refusal(413, tooLong.getMessage()));
            return;
        }
        ResponseWriter writer =
                new ResponseWriter(context, site, connections, message, keepAlive -> onResponded(context, keepAlive));
        try {
            site.handle(request(context, message), writer::write);
        } catch (IllegalArgumentException e) {
            writer.write(site.refusal(400, "Invalid request: " + e.getMessage()));
        }
    }

    private void onResponded(ChannelHandlerContext context, boolean keepAlive) {
        if (keepAlive) {
            responding = false;
            closeAfter(NEXT_REQUEST_MS, context);
        } else {
            context.close();
        }
    }

    /**
     * Converts Netty's message to a request.
     *
     * @throws IllegalArgumentException if it is not valid HTTP
     */
    private static Request request(ChannelHandlerContext context, FullHttpRequest message) {
        if (message.decoderResult().isFailure()) {
            throw new IllegalArgumentException(message.decoderResult().cause().getMessage());
        }
        if (message.headers().getAll(HttpHeaderNames.HOST).size() > 1) {
            throw new IllegalArgumentException("it has several Host headers");
        }
        QueryStringDecoder uri = new QueryStringDecoder(message.uri());
        SslHandler tls = context.pipeline().get(SslHandler.class);
        boolean isForm = isForm(message);
        InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
        return new Request(
                message.method().name(),
                message.uri(),
                uri.path(),
                isForm ? fields(message) : uri.parameters(),
                message.headers()::get,
                client.getAddress(),
                client.getPort(),
                tls == null ? null : tls.engine().getSession(),
                isForm ? new byte[0] : ByteBufUtil.getBytes(message.content()));
    }

    private static Map<String, List<String>> fields(FullHttpRequest form) {
        try {
            return new QueryStringDecoder(form.content().toString(UTF_8), UTF_8, false).parameters();
        } catch (IllegalArgumentException e) {
            // Netty's message repeats the whole form, which can have a password.
            throw new IllegalArgumentException("a % in the form is not followed by two hexadecimal digits");
        }
    }

    private static boolean isForm(FullHttpRequest message) {
        return message.method().equals(HttpMethod.POST)
                && HttpHeaderValues.APPLICATION_X_WWW_FORM_URLENCODED.contentEqualsIgnoreCase(
                        HttpUtil.getMimeType(message));
    }
}
