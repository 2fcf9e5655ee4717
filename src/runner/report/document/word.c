/* word.c - the frame of the document for Word: what pandoc gets beside the Markdown. */
#include "base/mem.h"
#include "runner/report/document/sections.h"
#include "runner/report/render/converter.h"

#define WORD_NAMESPACE \
	"xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'"

/* A4 with the margins of print.c, in twentieths of a point. */
static const char word_paper[] =
	"<w:document " WORD_NAMESPACE
	"><w:body><w:sectPr><w:pgSz w:w='11906' w:h='16838'/>"
	"<w:pgMar w:top='850' w:right='907' w:bottom='850' w:left='907' w:header='425' w:footer='425' w:gutter='0'/>"
	"</w:sectPr></w:body></w:document>";

/* clang-format off */
#define WORD_STYLE(id, name, base, paragraph, letters) \
	"<w:style w:type='paragraph' w:styleId='" id "'><w:name w:val='" name "'/><w:basedOn w:val='" base "'/><w:qFormat/>" \
	"<w:pPr>" paragraph "</w:pPr><w:rPr>" letters "</w:rPr></w:style>"
#define WORD_SPACE(before, after) "<w:spacing w:before='" #before "' w:after='" #after "'/>"
#define WORD_SIZE(half_points) "<w:sz w:val='" #half_points "'/>"
#define WORD_HEADING(rank, level, size) \
	WORD_STYLE("Heading" #rank, "heading " #rank, "Normal", \
		   "<w:keepNext/><w:keepLines/>" WORD_SPACE(220, 60) "<w:outlineLvl w:val='" #level "'/>", "<w:b/>" WORD_SIZE(size))
#define WORD_BORDER(side) "<w:" #side " w:val='single' w:sz='4' w:color='AAAAAA'/>"
#define WORD_MONO "<w:rFonts w:ascii='Courier New' w:hAnsi='Courier New'/>"

/* pandoc puts the document's language into w:lang. A "Lead" stays on the page of what follows it. */
static const char word_text_styles[] =
	"<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii='Arial' w:hAnsi='Arial'/>" WORD_SIZE(20) "<w:lang w:val='en-US'/></w:rPr></w:rPrDefault></w:docDefaults>"
	"<w:style w:type='paragraph' w:default='1' w:styleId='Normal'><w:name w:val='Normal'/><w:qFormat/></w:style>"
	WORD_HEADING(1, 0, 34) WORD_HEADING(2, 1, 26) WORD_HEADING(3, 2, 21)
	WORD_STYLE("BodyText", "Body Text", "Normal", WORD_SPACE(80, 80), "")
	WORD_STYLE("FirstParagraph", "First Paragraph", "BodyText", "", "")
	WORD_STYLE("BlockText", "Block Text", "BodyText", "<w:ind w:left='400'/>", "")
	WORD_STYLE("Compact", "Compact", "BodyText", WORD_SPACE(30, 30), "")
	WORD_STYLE("SourceCode", "Source Code", "BodyText", "<w:keepLines/><w:shd w:val='clear' w:fill='F3F4F6'/>", WORD_SIZE(16))
	WORD_STYLE("Lead", "Lead", "BodyText", "<w:keepNext/>", "")
	WORD_STYLE("LeadCode", "Lead Code", "SourceCode", "<w:keepNext/>", "")
	"<w:style w:type='character' w:styleId='VerbatimChar'><w:name w:val='Verbatim Char'/><w:rPr>" WORD_MONO "</w:rPr></w:style>";
static const char word_table_styles[] =
	WORD_STYLE("Cell17", "Cell 17", "Compact", "", WORD_SIZE(17))
	WORD_STYLE("Cell14", "Cell 14", "Compact", "", WORD_SIZE(14))
	WORD_STYLE("Cell11", "Cell 11", "Compact", "", WORD_SIZE(11))
	"<w:style w:type='table' w:styleId='Table'><w:name w:val='Table'/><w:tblPr><w:tblBorders>"
	WORD_BORDER(top) WORD_BORDER(left) WORD_BORDER(bottom) WORD_BORDER(right) WORD_BORDER(insideH) WORD_BORDER(insideV)
	"</w:tblBorders><w:tblCellMar><w:left w:w='50' w:type='dxa'/><w:right w:w='50' w:type='dxa'/></w:tblCellMar></w:tblPr>"
	"<w:tblStylePr w:type='firstRow'><w:tcPr><w:shd w:val='clear' w:fill='EEF0F2'/></w:tcPr></w:tblStylePr></w:style>";
/* clang-format on */

/*
 * Markdown has no widths of columns. A column first gets room for the longest word of its heading, then of its cells, then
 * for whole cells. The letters are the largest with which words stay whole; one is at most 0.62 of their size wide.
 * All between a picture and its heading stays on the picture's page.
 */
static const char word_filter[] =
	"local function styled(name, inlines)\n"
	"  return pandoc.Div({pandoc.Para(inlines)}, {['custom-style'] = name})\n"
	"end\n"
	"local function widen(needs, i, cell, is_head)\n"
	"  local text = pandoc.utils.stringify(cell)\n"
	"  for word in text:gmatch('[^ ]+') do\n"
	"    local n = utf8.len(word)\n"
	"    needs[1][i] = math.max(needs[1][i], is_head and n or 0)\n"
	"    needs[2][i] = math.max(needs[2][i], needs[1][i], math.min(n, 30))\n"
	"  end\n"
	"  needs[3][i] = math.max(needs[3][i], needs[2][i], is_head and 0 or math.min(utf8.len(text), 80))\n"
	"end\n"
	"local function sum(list) local s = 0 for _, x in ipairs(list) do s = s + x end return s end\n"
	"function Table(t)\n"
	"  if not t.colspecs then return end\n"
	"  local s, needs, page, pad = pandoc.utils.to_simple_table(t), {{}, {}, {}}, 504, 6\n"
	"  local rows, n, size, room = {s.headers, table.unpack(s.rows)}, #s.headers\n"
	"  for i = 1, n do\n"
	"    needs[1][i], needs[2][i], needs[3][i] = 1, 1, 1\n"
	"    for r, row in ipairs(rows) do widen(needs, i, row[i], r == 1) end\n"
	"  end\n"
	"  for _, half_points in ipairs({17, 14, 11}) do\n"
	"    size, room = half_points, (page - n * pad) / (0.31 * half_points)\n"
	"    if sum(needs[2]) <= room then break end\n"
	"  end\n"
	"  local less, more = needs[1], needs[2]\n"
	"  if sum(more) <= room then less, more = more, needs[3] end\n"
	"  local share = math.max(0, math.min(1, (room - sum(less)) / math.max(sum(more) - sum(less), 1)))\n"
	"  local points = {}\n"
	"  for i = 1, n do points[i] = (less[i] + share * (more[i] - less[i])) * 0.31 * size + pad end\n"
	"  for i = 1, n do\n"
	"    s.widths[i] = points[i] / sum(points)\n"
	"    for _, row in ipairs(rows) do\n"
	"      row[i] = {styled('Cell ' .. size, pandoc.utils.blocks_to_inlines(row[i]))}\n"
	"    end\n"
	"  end\n"
	"  return pandoc.utils.from_simple_table(s)\n"
	"end\n"
	"function Pandoc(doc)\n"
	"  local blocks, leads = doc.blocks, false\n"
	"  for i = #blocks, 1, -1 do\n"
	"    local b = blocks[i]\n"
	"    if b.t == 'Para' and b.content[1] and b.content[1].t == 'Image' then leads = true\n"
	"    elseif leads and b.t == 'Para' then blocks[i] = styled('Lead', b.content)\n"
	"    elseif leads and b.t == 'CodeBlock' then blocks[i] = styled('Lead Code', {pandoc.Code(b.text)})\n"
	"    else leads = false end\n"
	"  end\n"
	"  return pandoc.Pandoc(blocks, doc.meta)\n"
	"end\n";

static struct converter_file word_file(const char *path, const char *text)
{
	return (struct converter_file){path, text, strlen(text)};
}

int word_convert(const struct report_request *t, const struct strbuf *markdown,
		 const struct report_extras *pictures, struct strbuf *out, struct err *e)
{
	SCOPED(text_free)
	char *styles = xasprintf("<w:styles " WORD_NAMESPACE ">%s%s</w:styles>",
				 word_text_styles, word_table_styles);
	/* pandoc takes what is in docx/ of its data folder instead of these parts of its reference.docx. */
	const struct converter_file frame[] = {
		word_file(nullptr, strbuf_text(markdown)),
		word_file("filter.lua", word_filter),
		word_file("metadata.yaml",
			  t->lang == LANG_RU ? "lang: ru-RU\n" : "lang: en-GB\n"),
		word_file("docx/word/document.xml", word_paper),
		word_file("docx/word/styles.xml", styles)};
	size_t n = ARRAY_LEN(frame);
	struct converter_file *files = xcalloc(n + pictures->n_pictures, sizeof(*files));

	memcpy(files, frame, sizeof(frame));
	for (size_t i = 0; i < pictures->n_pictures; i++) {
		const struct report_picture *p = &pictures->pictures[i];

		files[n++] = (struct converter_file){p->path, p->bytes.buf, p->bytes.len};
	}

	int rc = converter_run_files("docx", files, n, t->file, out, e);

	free(files);
	return rc;
}
