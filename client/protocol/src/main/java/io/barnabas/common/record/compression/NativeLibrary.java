package io.barnabas.common.record.compression;

/** The codecs whose libraries unpack native code into a folder and load it from there. */
enum NativeLibrary {
    SNAPPY("snappy", "org.xerial.snappy.tempdir"),
    ZSTD("zstd", "ZstdTempFolder");

    private final String codec;
    private final String folderProperty;

    NativeLibrary(String codec, String folderProperty) {
        this.codec = codec;
        this.folderProperty = folderProperty;
    }

    /**
     * Creates the exception for a library that cannot be loaded. It is no IOException, because neither the records nor a log directory are
     * at fault.
     */
    CodecUnavailableException cannotLoad(Error cause) {
        String property = System.getProperty(folderProperty) == null ? "java.io.tmpdir" : folderProperty;
        return new CodecUnavailableException(
                "Cannot load the native library of " + codec + ". It is unpacked into " + System.getProperty(property)
                        + ", which must be writable and not mounted noexec. Restart with another folder: -D" + property
                        + "=FOLDER in KAFKA_OPTS",
                cause);
    }
}
