"""The same loads over TLS 1.3: brokers with a certificate of their own, clients that check it."""

import subprocess

import loads
from servers import free_port

PASSWORD = "benchmark"


class TlsListener:
    """A product's broker as clients of its TLS listener see it."""

    def __init__(self, product, key_store):
        self.name = product.name
        self.product = product
        self.port = free_port()
        self.key_store = key_store
        self.client_settings = {"security.protocol": "SSL", "ssl.truststore.location": key_store,
                                "ssl.truststore.type": "PKCS12", "ssl.truststore.password": PASSWORD}

    @property
    def broker(self):
        return self.product.broker

    @property
    def bootstrap(self):
        return f"127.0.0.1:{self.port}"

    def restart(self, zookeeper):
        self.product.stop()
        self.product.write_properties(zookeeper, extra=(
            f"listeners=PLAINTEXT://127.0.0.1:{self.product.port},SSL://{self.bootstrap}\n"
            f"ssl.keystore.location={self.key_store}\nssl.keystore.type=PKCS12\nssl.keystore.password={PASSWORD}\n"))
        self.product.start()


def make_key_store(folder):
    file = folder / "tls.p12"
    subprocess.run(["keytool", "-genkeypair", "-alias", "broker", "-keyalg", "RSA", "-dname", "CN=localhost",
                    "-ext", "SAN=ip:127.0.0.1", "-validity", "30", "-keystore", file, "-storetype", "PKCS12",
                    "-storepass", PASSWORD], check=True, capture_output=True)
    return file


def run(bench, work, zookeeper):
    key_store = make_key_store(work)
    listeners = [TlsListener(product, key_store) for product in bench.products]
    for listener in listeners:
        listener.restart(zookeeper)
        loads.create_topic(listener.product, "tls", 4)
    plain, bench.products = bench.products, listeners
    records = bench.options.megabytes * 1_000_000 // 1024
    bench.note(f"TLS: produce and consume 1024 B, {records} records a round")
    bench.rounds(lambda listener, _: labelled(loads.produce(listener, bench.loader, "tls", "all", 1024, records)), warm_up=2)
    bench.rounds(lambda listener, _: labelled(loads.consume(listener, bench.loader, "tls", 1024, records)))
    bench.warm_produce("tls", labelled)
    bench.products = plain


def labelled(figures):
    return {f"TLS: {name}": value for name, value in figures.items()}
