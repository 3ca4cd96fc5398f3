package io.barnabas.server.network;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoOps;

/**
 * The I/O of a network thread, which lets a connection resume reading after its client has closed it.
 *
 * <p>Such a connection waits for no event while it is paused. Netty 4.2.22 then removes its socket from epoll, but later tries to modify the
 * entry instead of adding it again. That fails and closes the connection, whose requests with acks=0 would be lost. So the socket stays in
 * epoll. It is edge-triggered meanwhile, because epoll would otherwise report a reset again and again.
 */
record ResumableIoHandler(IoHandler io) implements IoHandler {
    static IoHandlerFactory around(IoHandlerFactory factory) {
        return thread -> new ResumableIoHandler(factory.newHandler(thread));
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return new Registration(io.register(handle));
    }

    @Override
    public int run(IoHandlerContext context) {
        return io.run(context);
    }

    @Override
    public void initialize() {
        io.initialize();
    }

    @Override
    public void prepareToDestroy() {
        io.prepareToDestroy();
    }

    @Override
    public void destroy() {
        io.destroy();
    }

    @Override
    public void wakeup() {
        io.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return io.isCompatible(type);
    }

    private record Registration(IoRegistration registration) implements IoRegistration {
        @Override
        public long submit(IoOps ops) {
            return registration.submit(
                    ops instanceof EpollIoOps events && events.value() == 0 ? EpollIoOps.EPOLLET : ops);
        }

        @Override
        public <T> T attachment() {
            return registration.attachment();
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }

        @Override
        public boolean cancel() {
            return registration.cancel();
        }
    }
}
