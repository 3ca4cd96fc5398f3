"""The latency of producers, alone and beside consumers that read old records from a slow disk.

A control group limits the brokers' reads from the disk, like a busy network volume. That needs root, and cgroup v1 with blkio or
cgroup v2 with io. Without them the part is skipped.
"""

import contextlib
import os
from pathlib import Path

import loads
from servers import Process

DISK_BYTES_PER_SECOND = 50_000_000
READERS = 4
SECONDS = 6
# More than the readers can get in a round. Large records cost the clients little CPU time.
OLD_RECORDS = 2000
OLD_RECORD_BYTES = 250_000
CGROUPS = Path("/sys/fs/cgroup")


def run(bench):
    with contextlib.ExitStack() as cleanup:
        try:
            group = cleanup.enter_context(slow_reads(bench.work))
        except OSError as e:
            raise loads.Skipped(f"its loads, which need root, a control group for block I/O, and TMPDIR on a disk: {e}") from e
        for product in bench.products:
            # A group can be removed only after its processes have ended.
            cleanup.callback(product.stop)
            (group / "cgroup.procs").write_text(str(product.start().popen.pid))
            loads.create_topic(product, "new", 1)
            loads.create_topic(product, "old", READERS)
        with loads.WarmProducer(bench.loader) as producer:
            for product in bench.products:
                producer.produce(product, "old", OLD_RECORD_BYTES, OLD_RECORDS)
        load = Process(loads.source_command(bench.loader, "ColdLoad.java"), bench.loader.work / "cold-load.log", dialog=True)
        cleanup.callback(load.stop)
        bench.note(f"producers alone, and beside {READERS} cold readers")
        bench.rounds(lambda product, _: measure(product, load))


@contextlib.contextmanager
def slow_reads(folder):
    """A new control group whose processes read slowly from this folder's disk."""
    disk = disk_of(folder)
    is_v1 = (CGROUPS / "blkio").is_dir()
    # It is a child of the root, because in v2 no other group can have both processes and children with limits.
    group = (CGROUPS / "blkio" if is_v1 else CGROUPS) / f"barnabas-bench-{os.getpid()}"
    group.mkdir()
    try:
        # The mode r+ creates no file where the kernel offers none.
        with open(group / ("blkio.throttle.read_bps_device" if is_v1 else "io.max"), "r+", encoding="ascii") as limit:
            limit.write(f"{disk} {'' if is_v1 else 'rbps='}{DISK_BYTES_PER_SECOND}")
        yield group
    finally:
        group.rmdir()


def disk_of(folder):
    """The MAJOR:MINOR of the whole disk, because a partition cannot have a limit."""
    number = folder.stat().st_dev
    device = Path(f"/sys/dev/block/{os.major(number)}:{os.minor(number)}").resolve()
    return ((device.parent if (device / "partition").exists() else device) / "dev").read_text().strip()


def measure(product, load):
    def latency(readers):
        return [int(x) for x in load.ask(f"{product.bootstrap} new old {readers} {SECONDS}").split()]

    os.sync()
    for segment in product.work.glob("data/old-*/*.log"):
        with open(segment, "rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    alone, beside = latency(0), latency(READERS)
    if beside[2] > 1.3 * DISK_BYTES_PER_SECOND:
        raise RuntimeError(f"the readers of {product.name} got {beside[2]} bytes per second, so the disk's limit had no effect")
    label = f"disk of {DISK_BYTES_PER_SECOND // 10**6} MB/s"
    return {f"{label}: producers alone, p50 ms": alone[0] / 1000,
            f"{label}: producers alone, p99 ms": alone[1] / 1000,
            f"{label}: producers beside {READERS} cold readers, p50 ms": beside[0] / 1000,
            f"{label}: producers beside {READERS} cold readers, p99 ms": beside[1] / 1000,
            f"{label}: the cold readers, MB per second": beside[2] / 1e6}
