// A network link with a delay, for kernels without netem.
//
//   delay DEVICE MICROSECONDS
//
// Each IPv4 packet that is sent into this TUN device comes back after the delay, with its source and destination exchanged. So
// the address of the device's peer leads to this host. The exchange keeps the checksums valid. distance.py runs it.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <linux/ip.h>
#include <linux/virtio_net.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { SLOTS = 65536 };

static struct {
    struct virtio_net_hdr_v1 offload;
    struct iphdr ip;
    char rest[65536];
} packet;

static struct {
    long due_micros;
    ssize_t size;
    void *bytes;
} queue[SLOTS];

static void require(int succeeded, const char *call) {
    if (!succeeded) {
        perror(call);
        exit(1);
    }
}

static long now_micros(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static int attach(const char *name) {
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI | IFF_VNET_HDR};
    strncpy(request.ifr_name, name, IFNAMSIZ - 1);
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    require(ioctl(device, TUNSETIFF, &request) == 0, "TUNSETIFF");
    // With segmentation offload, TCP counts in segments of the usual size, but one system call here moves up to 64 KB.
    require(ioctl(device, TUNSETVNETHDRSZ, &(int){sizeof packet.offload}) == 0, "TUNSETVNETHDRSZ");
    require(ioctl(device, TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4) == 0, "TUNSETOFFLOAD");
    return device;
}

int main(int argc, char **argv) {
    require(argc == 3, "arguments");
    int device = attach(argv[1]);
    long delay_micros = atol(argv[2]);
    for (int head = 0, tail = 0;;) {
        ssize_t size = read(device, &packet, sizeof packet);
        if (size > 0 && packet.ip.version == 4 && (tail + 1) % SLOTS != head) {
            unsigned source = packet.ip.saddr;
            packet.ip.saddr = packet.ip.daddr;
            packet.ip.daddr = source;
            queue[tail].due_micros = now_micros() + delay_micros;
            queue[tail].size = size;
            queue[tail].bytes = memcpy(malloc(size), &packet, size);
            tail = (tail + 1) % SLOTS;
        }
        long wait_micros = head == tail ? 500000 : queue[head].due_micros - now_micros();
        if (wait_micros <= 0) {
            require(write(device, queue[head].bytes, queue[head].size) > 0, "write");
            free(queue[head].bytes);
            head = (head + 1) % SLOTS;
        } else if (size <= 0) {
            ppoll(&(struct pollfd){device, POLLIN, 0}, 1, &(struct timespec){0, wait_micros * 1000}, NULL);
        }
    }
}
