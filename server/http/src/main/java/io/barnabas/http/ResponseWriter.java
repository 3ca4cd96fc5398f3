package io.barnabas.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpChunkedInput;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the response to one request: a short one at once, a long one in chunks as the client takes them. */
final class ResponseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);

    private final ChannelHandlerContext context;
    private final Site site;
    private final Connections connections;
    private final boolean headersOnly;
    private final boolean compress;
    /** Whether the client speaks HTTP/1.1. A client of HTTP/1.0 finds the end of the response by the end of the connection. */
    private final boolean understandsChunks;

    private final Consumer<Boolean> onResponded;
    private boolean keepAlive;

    /**
     * Creates the writer for the response to this request.
     *
     * @param onResponded told whether the connection can be used for another request
     */
    ResponseWriter(
            ChannelHandlerContext context,
            Site site,
            Connections connections,
            HttpRequest request,
            Consumer<Boolean> onResponded) {
        this.context = context;
        this.site = site;
        this.connections = connections;
        this.headersOnly = request.method().equals(HttpMethod.HEAD);
        this.compress = acceptsGzip(request.headers().get(HttpHeaderNames.ACCEPT_ENCODING));
        this.understandsChunks = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
        this.keepAlive =
                HttpUtil.isKeepAlive(request) && request.decoderResult().isSuccess();
        this.onResponded = onResponded;
    }

    private static boolean acceptsGzip(String encodings) {
        return encodings != null && encodings.contains("gzip") && !encodings.matches(".*gzip *; *q=0[.0]* *(,.*)?");
    }

    /** Sends the response. Call once, on any thread. */
    void write(Response response) {
        if (context.executor().inEventLoop()) {
            send(response);
        } else {
            context.executor().execute(() -> send(response));
        }
    }

    private void send(Response response) {
        BodyChunks chunks = new BodyChunks(
                response.body(), compress, () -> connections.onUse(context.channel()), () -> context.executor()
                        .execute(context::flush));
        try {
            ByteBuf first = Objects.requireNonNullElse(chunks.readChunk(context.alloc()), Unpooled.EMPTY_BUFFER);
            if (chunks.isEndOfInput() || headersOnly) {
                sendAtOnce(response, first, chunks.isEndOfInput());
                chunks.close();
            } else if (connections.beginLongResponse()) {
                sendInChunks(response, first, chunks);
            } else {
                first.release();
                chunks.close();
                send(site.refusal(
                                503,
                                "Too many clients read long responses at the same time. Try again in a few seconds.")
                        .withHeaders(Map.of("Retry-After", "5")));
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("The response to an HTTP request failed", e);
            chunks.close();
            context.close();
        }
    }

    private void sendAtOnce(Response response, ByteBuf content, boolean complete) {
        int length = content.readableBytes();
        if (headersOnly) {
            content.release();
        }
        HttpResponse message = withHeaders(
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, status(response), headersOnly ? Unpooled.EMPTY_BUFFER : content),
                response);
        if (complete) {
            HttpUtil.setContentLength(message, length);
        }
        connections.onResponded(context.channel());
        context.writeAndFlush(message).addListener(sent -> onResponded.accept(keepAlive && sent.isSuccess()));
    }

    private void sendInChunks(Response response, ByteBuf first, BodyChunks rest) {
        keepAlive &= understandsChunks;
        HttpResponse message = withHeaders(new DefaultHttpResponse(HttpVersion.HTTP_1_1, status(response)), response);
        HttpUtil.setTransferEncodingChunked(message, understandsChunks);
        context.write(message);
        context.write(new DefaultHttpContent(first));
        context.writeAndFlush(new HttpChunkedInput(rest)).addListener(sent -> {
            // Netty does not close the input if the client has left before the response began.
            rest.close();
            connections.endLongResponse();
            connections.onResponded(context.channel());
            onResponded.accept(keepAlive && sent.isSuccess());
        });
    }

    private static HttpResponseStatus status(Response response) {
        return HttpResponseStatus.valueOf(response.status());
    }

    private HttpResponse withHeaders(HttpResponse message, Response response) {
        message.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, response.contentType())
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING)
                .set("X-Content-Type-Options", "nosniff");
        if (compress) {
            message.headers().set(HttpHeaderNames.CONTENT_ENCODING, HttpHeaderValues.GZIP);
        }
        response.headers().forEach((name, value) -> message.headers().set(name, value));
        HttpUtil.setKeepAlive(message, keepAlive);
        return message;
    }
}
