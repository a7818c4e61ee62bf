package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/heatmap"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/statetimeline"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
)

// drawing is the style of a panel.
type drawing int

const (
	lines  drawing = iota
	steps          // for values that stay the same between changes
	bars           // for events counted in each interval
	points         // for values that exist only sometimes
	lanes          // one lane for each series, with its state over time
	heat           // the buckets of a histogram over time; the query must return them by le
	number         // one value for the whole chosen time
)

// panel is one panel of a dashboard.
type panel struct {
	title       string
	description string
	unit        string // Grafana's unit id, package units
	width       uint32 // of 24
	height      uint32 // in Grafana's grid rows of 30 pixels; 0: standardHeight
	drawing     drawing
	queries     []query
	limit       *float64      // drawn as a red line; nil: none
	states      map[int]state // for lanes: the state of each value
	max         *float64      // upper end of the axis; nil: chosen by Grafana
	rare        bool          // without data, nothing has happened; bars and points always are
}

// query is one PromQL expression and the legend of its series.
type query struct {
	expr   string
	legend string
}

// state is the text and color of a value.
type state struct {
	text  string
	color string
}

const standardHeight = 8

// countsPerSecond is a unit for Grafana, which writes 25 /s. For its own unit cps it writes 25 c/s.
const countsPerSecond = "count:/s"

// datasource returns a reference to the variable datasource.
func datasource() common.DataSourceRef {
	return common.DataSourceRef{Type: cog.ToPtr("prometheus"), Uid: cog.ToPtr("${datasource}")}
}

// build returns the panel as a builder of the SDK. id must be unique in the dashboard.
func (p panel) build(id uint32) cog.Builder[dashboard.Panel] {
	switch p.drawing {
	case lanes:
		return p.buildLanes(id)
	case heat:
		return p.buildHeat(id)
	case number:
		return p.buildNumber(id)
	default:
		return p.buildSeries(id)
	}
}

func (p panel) buildSeries(id uint32) *timeseries.PanelBuilder {
	description := p.description
	windowsOverlap := strings.Contains(p.queries[0].expr, "$__rate_interval")
	if p.drawing == bars && windowsOverlap {
		description += " One event can make several bars side by side, each about 1 high. Do not add them up."
	}
	b := timeseries.NewPanelBuilder().
		Id(id).Title(p.title).Description(description).Datasource(datasource()).
		Height(cmp.Or(p.height, standardHeight)).Span(p.width).
		Unit(p.unit).
		// Colours go by position. A colour by name is a hash, which often is the same for two series.
		ColorScheme(dashboard.NewFieldColorBuilder().Mode(dashboard.FieldColorModeIdPaletteClassic)).
		Legend(common.NewVizLegendOptionsBuilder().
			DisplayMode(common.LegendDisplayModeList).Placement(common.LegendPlacementBottom).ShowLegend(true)).
		Tooltip(common.NewVizTooltipOptionsBuilder().
			Mode(common.TooltipDisplayModeMulti).Sort(common.SortOrderDescending)).
		Min(0).LineWidth(1).FillOpacity(0).
		ShowPoints(common.VisibilityModeAuto). // a value without neighbours would be invisible without its point
		SpanNulls(common.BoolOrFloat64{Bool: cog.ToPtr(false)})
	switch p.drawing {
	case steps:
		b.LineInterpolation(common.LineInterpolationStepAfter)
	case bars:
		b.DrawStyle(common.GraphDrawStyleBars).FillOpacity(80).
			Stacking(common.NewStackingConfigBuilder().Mode(common.StackingModeNormal).Group("A"))
	case points:
		b.DrawStyle(common.GraphDrawStylePoints).PointSize(6).ShowPoints(common.VisibilityModeAlways)
	}
	if text := p.emptyText(); text != "" {
		b.NoValue(text)
	}
	if p.max != nil {
		b.Max(*p.max)
	}
	if p.limit != nil {
		b.Thresholds(dashboard.NewThresholdsConfigBuilder().
			Mode(dashboard.ThresholdsModeAbsolute).
			Steps([]dashboard.Threshold{{Color: "transparent"}, {Value: p.limit, Color: "red"}})).
			ThresholdsStyle(common.NewGraphThresholdsStyleConfigBuilder().Mode(common.GraphThresholdsStyleModeLine)).
			AxisSoftMax(*p.limit)
	}
	for i, q := range p.queries {
		b.WithTarget(q.build(i))
	}
	return b
}

// numberSteps is into how many steps Grafana divides the time of a number. By default, a narrow panel would get only a few.
const numberSteps = 2000

func (p panel) buildNumber(id uint32) *stat.PanelBuilder {
	b := stat.NewPanelBuilder().
		Id(id).Title(p.title).Description(p.description).Datasource(datasource()).
		Height(cmp.Or(p.height, standardHeight)).Span(p.width).
		Unit(p.unit).Decimals(0).MaxDataPoints(numberSteps).
		ColorMode(common.BigValueColorModeNone).GraphMode(common.BigValueGraphModeNone).
		ReduceOptions(common.NewReduceDataOptionsBuilder().Calcs([]string{"lastNotNull"}))
	for i, q := range p.queries {
		b.WithTarget(q.build(i).Instant())
	}
	return b
}

func (p panel) buildLanes(id uint32) *statetimeline.PanelBuilder {
	options := make(map[string]dashboard.ValueMappingResult, len(p.states))
	for value, s := range p.states {
		options[fmt.Sprint(value)] = dashboard.ValueMappingResult{
			Text: cog.ToPtr(s.text), Color: cog.ToPtr(s.color), Index: cog.ToPtr(int32(value)),
		}
	}
	b := statetimeline.NewPanelBuilder().
		Id(id).Title(p.title).Description(p.description).Datasource(datasource()).
		Height(cmp.Or(p.height, standardHeight)).Span(p.width).
		Unit(p.unit).
		Mappings([]dashboard.ValueMapping{{ValueMap: &dashboard.ValueMap{Type: dashboard.MappingTypeValueToText, Options: options}}}).
		MergeValues(true).ShowValue(common.VisibilityModeAuto).RowHeight(0.9).FillOpacity(80).LineWidth(0).
		// The lane of a node that is down must show a gap.
		NeverSpanNulls().
		Tooltip(common.NewVizTooltipOptionsBuilder().
			Mode(common.TooltipDisplayModeMulti).Sort(common.SortOrderNone)).
		Legend(common.NewVizLegendOptionsBuilder().
			DisplayMode(common.LegendDisplayModeList).Placement(common.LegendPlacementBottom).ShowLegend(true))
	if text := p.emptyText(); text != "" {
		b.NoValue(text)
	}
	for i, q := range p.queries {
		b.WithTarget(q.build(i))
	}
	return b
}

func (p panel) buildHeat(id uint32) *heatmap.PanelBuilder {
	b := heatmap.NewPanelBuilder().
		Id(id).Title(p.title).Description(p.description).Datasource(datasource()).
		Height(cmp.Or(p.height, standardHeight)).Span(p.width).
		Unit(p.unit).
		Calculate(false). // Prometheus has counted already
		Color(heatmap.NewHeatmapColorOptionsBuilder().
			Mode(heatmap.HeatmapColorModeScheme).Scheme("Oranges").Steps(64)).
		// Most cells are empty, and must not look like small values.
		FilterValues(heatmap.NewFilterValueRangeBuilder().Le(1e-9)).
		YAxis(heatmap.NewYAxisConfigBuilder().Unit(p.unit).AxisPlacement(common.AxisPlacementLeft)).
		Tooltip(heatmap.NewHeatmapTooltipBuilder().Mode(common.TooltipDisplayModeSingle)).
		HideLegend()
	if text := p.emptyText(); text != "" {
		b.NoValue(text)
	}
	for i, q := range p.queries {
		b.WithTarget(q.build(i).Format(prometheus.PromQueryFormatHeatmap))
	}
	return b
}

// build returns the i-th query of a panel. Grafana names them A, B, C, …
func (q query) build(i int) *prometheus.DataqueryBuilder {
	return prometheus.NewDataqueryBuilder().
		RefId(string(rune('A' + i))).
		Datasource(datasource()).
		EditorMode(prometheus.QueryEditorModeCode).
		Expr(q.expr).LegendFormat(q.legend).
		Format(prometheus.PromQueryFormatTimeSeries).
		Range()
}
