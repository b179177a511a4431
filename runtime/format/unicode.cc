#include "runtime/format/unicode.h"
#include <rapidjson/encodedstream.h>
#include <rapidjson/memorystream.h>

using namespace rapidjson;

bool unicode_decode(const char *bytes, size_t len, char *out, size_t *ret_len) {
    MemoryStream memory(bytes, len);
    AutoUTFInputStream<unsigned, MemoryStream> input(memory); // gives NULs after its end
    InsituStringStream output(out);
    output.PutBegin();
    bool is_valid = true;
    while (is_valid && input.Peek())
        is_valid = Transcoder<AutoUTF<unsigned>, UTF8<>>::Transcode(input, output);
    *ret_len = output.PutEnd(out);
    return is_valid && memory.Tell() == len;
}
