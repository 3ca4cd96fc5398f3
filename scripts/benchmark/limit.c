// The least that a broker can do for a consumer: send batches from the page cache, without looking at them.
//
//   limit FILE REQUEST_BYTES RESPONSE_BYTES BATCH_BYTES sendfile|copy
//
// It serves the connection on its standard input until the client closes it. The last BATCH_BYTES of each response are
// the next ones of the file, and it starts again at the file's end. limit.py runs it. With "copy", the
// batches pass through the program, as they must if it encrypted them.
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <unistd.h>

enum { CONNECTION = STDIN_FILENO, PIECE_BYTES = 64 * 1024 };

static ssize_t request_bytes, response_bytes, batch_bytes;
static char *request, *response;

static void require(int succeeded, const char *call) {
    if (!succeeded) {
        perror(call);
        exit(1);
    }
}

static int receive_request(void) {
    return recv(CONNECTION, request, request_bytes, MSG_WAITALL) == request_bytes;
}

static void copy(int file, off_t *position) {
    static char piece[PIECE_BYTES];
    for (off_t end = *position + batch_bytes; *position < end;) {
        ssize_t count = pread(file, piece, end - *position < PIECE_BYTES ? end - *position : PIECE_BYTES, *position);
        require(count > 0 && send(CONNECTION, piece, count, 0) == count, "copy");
        *position += count;
    }
}

static void consume(int file, int copies) {
    ssize_t header_bytes = response_bytes - batch_bytes;
    off_t file_bytes = lseek(file, 0, SEEK_END);
    off_t position = 0;
    while (receive_request()) {
        if (position + batch_bytes > file_bytes) {
            position = 0;
        }
        require(send(CONNECTION, response, header_bytes, MSG_MORE) == header_bytes, "send");
        if (copies) {
            copy(file, &position);
        } else {
            require(sendfile(CONNECTION, file, &position, batch_bytes) == batch_bytes, "sendfile");
        }
    }
}

int main(int argc, char **argv) {
    if (argc != 6) {
        fputs("usage: limit FILE REQUEST_BYTES RESPONSE_BYTES BATCH_BYTES sendfile|copy\n", stderr);
        return 2;
    }
    int file = open(argv[1], O_RDONLY);
    require(file >= 0, argv[1]);
    request_bytes = atol(argv[2]);
    response_bytes = atol(argv[3]);
    batch_bytes = atol(argv[4]);
    request = malloc(request_bytes);
    response = calloc(1, response_bytes);
    require(request && response, "malloc");
    uint32_t length = htonl(response_bytes - sizeof length);
    memcpy(response, &length, sizeof length);
    consume(file, strcmp(argv[5], "copy") == 0);
    return 0;
}
