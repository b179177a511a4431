#include "runtime/format/unicode.h"
#include <algorithm>
#include <rapidjson/encodedstream.h>
#include <rapidjson/memorystream.h>

using namespace rapidjson;

bool unicode_decode(const char *bytes, size_t len, char *out, size_t *ret_len) {
    char start[4] = {}; // the library recognises nothing in fewer bytes, not even a mark
    const bool is_short = len < sizeof start;
    if (is_short) std::copy_n(bytes, len, start);
    MemoryStream memory(is_short ? start : bytes, is_short ? sizeof start : len);
    AutoUTFInputStream<unsigned, MemoryStream> input(memory); // gives NULs after its end
    InsituStringStream output(out);
    output.PutBegin();
    bool is_valid = true;
    while (is_valid && input.Peek())
        is_valid = Transcoder<AutoUTF<unsigned>, UTF8<>>::Transcode(input, output);
    *ret_len = output.PutEnd(out);
    return is_valid && memory.Tell() >= len;
}
